package controller

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"syscall"
	"time"
)

// cacheAge is the age at which the chart cache is emptied, so that old versions do not fill the disk.
const cacheAge = 24 * time.Hour

func (o Options) cloneDir() string { return filepath.Join(o.WorkDir, "values") }

// chartCache is deleted without a look at its content, so it has a name that a user's folder is unlikely to have.
func (o Options) chartCache() string { return filepath.Join(o.WorkDir, "apl-chart-cache") }

// expireCharts empties the chart cache once it is old. The first call does so too, which removes what a killed run left.
func (c *controller) expireCharts() {
	if c.Now().Sub(c.emptied) > cacheAge {
		c.emptyCharts()
	}
}

func (c *controller) emptyCharts() {
	c.emptied = c.Now()
	if err := os.RemoveAll(c.chartCache()); err != nil {
		c.logOnce(slog.LevelWarn, "cannot empty the chart cache "+c.chartCache())
	}
}

// freeIfFull returns the error of a round. If the work folder is full, it says so, and lets the next round begin with
// an empty one.
func (c *controller) freeIfFull(err error) error {
	if !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EDQUOT) {
		return err
	}
	c.emptyCharts()
	c.clone.Renew()
	return fmt.Errorf("the work folder %s is full, so the next round empties it; if this stays, give it more space "+
		"(controller.workSizeLimit in the chart): %w", c.WorkDir, err)
}
