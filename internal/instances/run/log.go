package run

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/instances"
)

const (
	// rotation is the kubelet's default for the shortest life of a log file. It serves only the newest file.
	rotation = 10 * time.Second
	// quiet is how long a log may be silent before it is opened again. If its reader was behind during a rotation,
	// the kubelet keeps waiting on the old file, and reports no error.
	quiet = rotation / 2
)

var errQuiet = errors.New("the node does not answer")

// position is how much of a pod's log has been copied.
type position struct {
	stamp  time.Time // the latest timestamp
	bytes  int       // of the lines with that timestamp; a runtime may give it to several
	opened time.Time
	done   bool
}

func (r *Runner) warn(pod *corev1.Pod, why string) {
	r.sayOnce(fmt.Sprintf("warning: the log of pod %s may be incomplete: %s", pod.Name, why))
}

// copyLog opens a pod's log, and copies what comes after a position. It returns errQuiet if the log falls silent.
func (r *Runner) copyLog(ctx context.Context, pod *corev1.Pod, at *position, follow bool) error {
	options := &corev1.PodLogOptions{Container: instances.Container, Follow: follow, Timestamps: true}
	if !at.stamp.IsZero() {
		options.SinceTime = new(metav1.NewTime(at.stamp)) // sent in whole seconds
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	patience := max(quiet, cmp.Or(r.RequestTimeout, requestTime))
	timer := time.AfterFunc(patience, func() { cancel(errQuiet) })
	defer timer.Stop()
	log, err := r.Client.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, options).Stream(ctx)
	if errors.Is(context.Cause(ctx), errQuiet) {
		return context.DeadlineExceeded // a node that is down is not retried at once
	} else if err != nil {
		return err
	}
	defer log.Close()
	if follow {
		patience = quiet
	}
	now := r.Now()
	behind := !at.stamp.IsZero() && min(now.Sub(at.stamp), now.Sub(at.opened)) > rotation
	at.opened = now
	for lines, skip, resumed := bufio.NewReader(log), at.bytes, false; err == nil; {
		var line []byte
		timer.Reset(patience)
		line, err = lines.ReadBytes('\n')
		timer.Stop() // a slow reader of our output is not a silent log
		prefix, text, _ := bytes.Cut(line, []byte(" "))
		stamp, invalid := time.Parse(time.RFC3339Nano, string(prefix))
		if behind && (len(line) == 0 || stamp.After(at.stamp)) { // the line that was copied last is gone
			r.warn(pod, "it was rotated while the copy was behind")
		}
		behind = false
		switch {
		case invalid == nil:
		case err == nil:
			text = line
		case errors.Is(err, io.EOF) && len(line) > 0: // the kubelet appends its errors to the log
			return errors.New(string(line))
		default:
			continue
		}
		switch order := stamp.Compare(at.stamp); {
		case order > 0:
			at.stamp, at.bytes, skip = stamp, len(text), 0
		case order == 0:
			copied := min(skip, len(text))
			text, skip = text[copied:], skip-copied
			at.bytes += len(text)
		case !resumed: // later on, it is a line of stdout or stderr that the other has overtaken
			continue
		}
		resumed = resumed || len(text) > 0
		if _, err := r.Log.Write(text); err != nil {
			return err
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return cmp.Or(context.Cause(ctx), err)
}
