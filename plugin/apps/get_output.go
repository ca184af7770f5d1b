package apps

import (
	"bytes"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/printers"
	"k8s.io/kubectl/pkg/cmd/get"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

const formatName = "name"

// getOutput holds the output flags of the get command, which are those of kubectl get.
type getOutput struct {
	format    string
	noHeaders bool
}

func plainGetFormats() []string { return append(cli.Formats(), formatName) }

func allGetFormats() []string {
	return slices.Concat(plainGetFormats(), genericclioptions.NewKubeTemplatePrintFlags().AllowedFormats(),
		slices.Sorted(slices.Values(get.NewCustomColumnsPrintFlags().AllowedFormats())))
}

func (g *getOutput) add(f cli.Flags) {
	f.StringVarP(&g.format, "output", "o", string(cli.Table),
		"format: table, wide, json, yaml, name, jsonpath=..., custom-columns=..., go-template=...")
	f.Complete("output", cobra.FixedCompletions(allGetFormats(), cobra.ShellCompDirectiveNoFileComp))
	f.BoolVar(&g.noHeaders, "no-headers", false, "do not print table headers")
}

// rowsOnly returns the report of --no-headers. Its rows are neither cut nor grouped below headings.
func rowsOnly(table report.Group) *report.Report {
	return &report.Report{Groups: []report.Group{{Rows: table.Rows}}}
}

// template returns kubectl's printer for a format that has a template or columns, and nil for a plain format.
func (g *getOutput) template() (printers.ResourcePrinter, error) {
	if slices.Contains(plainGetFormats(), g.format) {
		return nil, nil
	}
	name, _, _ := strings.Cut(g.format, "=")
	if !slices.Contains(allGetFormats(), name) {
		return nil, fmt.Errorf("-o %q is unknown; use one of %s", name, strings.Join(allGetFormats(), ", "))
	}
	toPrinter := genericclioptions.NewKubeTemplatePrintFlags().ToPrinter
	if strings.HasPrefix(name, "custom-columns") {
		toPrinter = (&get.CustomColumnsPrintFlags{NoHeaders: g.noHeaders}).ToPrinter
	}
	template, err := toPrinter(g.format)
	if err != nil {
		return nil, fmt.Errorf("-o %s: %w; write it as for kubectl get", name, err)
	}
	if columns, ok := template.(*get.CustomColumnsPrinter); ok { // The flags do not pass this on for columns from a file.
		columns.NoHeaders = g.noHeaders
	}
	return template, nil
}

// printWith wraps the data so that it is printed with one of kubectl's template printers. The JSON of the data must have
// a "kind" field. If the template fails, nothing is printed.
func printWith(template printers.ResourcePrinter, data any) cli.CustomData {
	return cli.CustomData{Result: data, Print: func(out io.Writer) error {
		object, err := runtime.Decode(unstructured.UnstructuredJSONScheme, []byte(phrase.JSON(data)))
		if err != nil {
			return err
		}
		var text bytes.Buffer
		if err := template.PrintObj(object, &text); err != nil {
			cause, _, _ := strings.Cut(err.Error(), "\n") // kubectl goes on with a dump of the whole object.
			cause = strings.TrimSuffix(cause, ". Printing more information for debugging the template:")
			return fmt.Errorf("-o: %s; -o json shows the fields", cause)
		}
		_, err = text.WriteTo(out)
		return err
	}}
}

// printNames returns a function that prints each app as namespace/release, the form that other commands take as an
// argument.
func printNames(list *applist.List) cli.PrintFunc {
	return func(out io.Writer) error {
		for _, a := range list.Items {
			if _, err := fmt.Fprintln(out, a.App); err != nil {
				return err
			}
		}
		return printSourceNames(argoapps.NewList(list.AddOns))(out)
	}
}
