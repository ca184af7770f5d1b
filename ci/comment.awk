# Merges the Markdown of validate, the first file, into that of a preview, the second. The comment then has one heading, the
# risks, the new findings, the changes, and at its end the folded line with the old findings. A finding that the preview has
# too is left out.

# rank returns how bad the sign of a heading is.
function rank(heading) {
	if (index(heading, "### ❌") == 1) return 2
	return index(heading, "### ⚠") == 1
}

# without_sign returns the words of a heading.
function without_sign(heading) {
	sub(/^### [^ ]* /, "", heading)
	return heading
}

# summary returns the severity, the file and the first words of the first finding.
function summary(    item, label, words, count, i, text) {
	item = first_line[1]
	label = item ~ /^- \*\*error/ ? "Error" : "Warning"
	if (match(finding[1], /\n  - `[^`\n]+`/) && RLENGTH < 100) label = label " in " substr(finding[1], RSTART + 5, RLENGTH - 5)
	sub(/^- \*\*[a-z]*\*\* /, "", item)
	sub(/ \(\[?`[^`]*`.*$/, "", item)
	count = split(item, words, " ")
	for (i = 1; i <= count && length(text) < 140; i++) text = text (i > 1 ? " " : "") words[i]
	return label ": " text (i <= count ? " …" : "")
}

# heading returns that of the preview. If validate has a worse sign, its first finding becomes the heading, and the words of the
# preview follow as a paragraph.
function heading(    sign) {
	if (rank(validated) <= rank(preview[1])) return preview[1]
	split(validated, sign, " ")
	if (findings == 0) return validated "\n\n" without_sign(preview[1])
	return "### " sign[2] " " summary() "\n\n" without_sign(preview[1])
}

function print_findings(    i) {
	for (i = 1; i <= findings; i++) {
		if (!(first_line[i] in previewed)) printf "\n%s", finding[i]
	}
	if (findings == 0 && rank(validated) > 0 && rank(validated) <= rank(preview[1])) printf "\n%s\n", without_sign(validated)
}

FNR == 1 { file++ }

file == 1 && FNR == 1 { validated = $0; next }
file == 1 && /^<details><summary>/ { part = "old" }
file == 1 && part == "old" { old = old $0 "\n"; next }
file == 1 && /^<details/ { part = "notes" }
file == 1 && part == "notes" {
	rest = rest $0 "\n"
	if ($0 == "</details>") part = ""
	next
}
file == 1 && /^- / { first_line[++findings] = $0 }
file == 1 && /^(- |  )/ { finding[findings] = finding[findings] $0 "\n"; next }
file == 1 && /^\*\*Why:\*\*/ { next } # Each finding links to its rule.
file == 1 && ($0 != "" || rest !~ /\n\n$/) { rest = rest $0 "\n" }

file == 2 {
	preview[++lines] = $0
	previewed[$0]
	if ($0 == "<!-- findings -->" && !marker) marker = lines
}

END {
	print heading()
	if (!marker) print_findings() # A preview that failed has no marker.
	for (i = 2; i <= lines; i++) {
		if (i == marker) print_findings()
		else print preview[i]
	}
	if (rank(validated) > 0) printf "%s", rest
	if (old != "") printf "\n%s", old
}
