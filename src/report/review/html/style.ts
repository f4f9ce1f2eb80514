const DARK = `
  color-scheme: dark;
  --page: #11151c; --card: #191f29; --inset: #222a37; --line: #323c4c; --text: #e6eaf0; --muted: #a3aebe;
  --accent: #8db8ff; --edge: #7c899c;
  --fail: #ff9a91; --partial: #ecc15f; --accepted: #c9aaff; --pass: #72d39a;
`;

/** The style sheet of the HTML report. Print is always light. */
export const STYLE = `
:root {
  --page: #f6f7f9; --card: #fff; --inset: #f1f3f6; --line: #dce0e7; --text: #1a2230; --muted: #545f70;
  --accent: #1c54b2; --edge: #7d899b;
  --fail: #b3261e; --partial: #825500; --accepted: #6b3fb8; --pass: #17693a;
  font: 15px/1.45 system-ui, sans-serif;
  scroll-padding-top: 4rem;
}
@media screen { :root[data-theme=dark] { ${DARK} } }
@media screen and (prefers-color-scheme: dark) { :root:not([data-theme=light]) { ${DARK} } }

* { box-sizing: border-box; }
:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
body {
  max-width: 86rem; margin: auto; padding: 1.6rem min(2rem, 4vw) 4rem;
  background: var(--page); color: var(--text); overflow-wrap: break-word;
}
header, nav { display: flex; flex-wrap: wrap; align-items: baseline; gap: .4rem 1rem; }
header { justify-content: space-between; }
h1 { margin: 0; font-size: 1.75rem; letter-spacing: -.02em; overflow-wrap: anywhere; }
h2 { margin: 1.3rem 0 .5rem; font-size: 1.15rem; }
h3 { margin: 0; font-size: 1rem; }
h3, strong, summary { font-weight: 600; }
p { margin: .3rem 0; }
a { color: var(--accent); text-underline-offset: .15em; }
code, pre { font-family: ui-monospace, Menlo, Consolas, monospace; font-size: .82rem; overflow-wrap: anywhere; }
pre { margin: .4rem 0; padding: .6rem; border-radius: 6px; background: var(--inset); color: var(--text); white-space: pre-wrap; }
select, button, .inputs input { max-width: 100%; padding: .25rem .4rem; border: 1px solid var(--edge); border-radius: 6px; background: var(--card); color: inherit; font: inherit; }
summary, [data-outage] { cursor: pointer; }
.muted, label { color: var(--muted); font-size: .87rem; }
.card { margin: .5rem 0; padding: 0; border: 1px solid var(--line); border-radius: 10px; background: var(--card); }

[data-tone] { --tone: var(--muted); }
[data-tone=fail] { --tone: var(--fail); }
[data-tone=partial] { --tone: var(--partial); }
[data-tone=review] { --tone: var(--accent); }
[data-tone=accepted] { --tone: var(--accepted); }
[data-tone=pass] { --tone: var(--pass); }
.badge {
  display: inline-block; min-width: 4.4rem; padding: .05rem .5rem; border-radius: 1rem;
  background: color-mix(in srgb, var(--tone) 12%, var(--card)); color: var(--tone);
  font-size: .8rem; font-weight: 600; text-align: center; white-space: nowrap;
}

/* Map */
.map { display: grid; grid-template-columns: minmax(0, 1fr) 19rem; }
.canvas { display: grid; align-content: center; gap: .5rem; padding: .8rem; overflow-x: auto; }
.canvas svg { max-width: 100%; max-height: 44rem; margin: auto; }
.panel { display: flex; flex-direction: column; gap: .3rem; padding: .8rem 1rem; border-left: 1px solid var(--line); }
#impact { flex: 1 1 12rem; height: 12rem; margin-top: .3rem; overflow-y: auto; font-size: .87rem; }
#impact ul { margin: 0 0 .4rem; padding-left: 1.1rem; }
#impact code { display: block; color: var(--muted); font-size: .75rem; }
.node { --tone: var(--edge); }
.node.service { --tone: var(--accent); }
.node.database, .node.cache { --tone: var(--pass); }
.node.broker, .node.coordination, .node.registry { --tone: var(--accepted); }
.node.affected { --tone: var(--partial); }
.node[aria-pressed=true] { --tone: var(--fail); }
.node:focus:not(:focus-visible) { outline: none; }
.node rect { fill: color-mix(in srgb, var(--tone) 9%, var(--card)); stroke: var(--tone); }
.node.unknown rect { stroke-dasharray: 4 3; }
.node.unaffected rect { fill: var(--card); stroke: var(--line); }
.node text { fill: var(--text); font-size: 13px; font-weight: 600; text-anchor: middle; }
.node .detail { fill: var(--muted); font-size: 11px; font-weight: 400; }
.purpose { fill: var(--muted); font-size: 11px; text-anchor: middle; }
.edge { fill: none; stroke: var(--edge); stroke-width: 1.2; }
.edge.async { stroke-dasharray: 5 4; }
.edge.inferred { stroke-dasharray: 1 4; stroke-linecap: round; stroke-width: 1.8; }
.edge.inferred.async { stroke-dasharray: 5 4 1 4; stroke-width: 1.2; }
.edge.unbounded { stroke: var(--fail); }
.edge.unaffected { opacity: .25; }
.edge .target { stroke: transparent; stroke-width: 10; stroke-dasharray: none; }
[data-outage]:hover, [data-outage].affected { stroke-width: 2.2; }
#arrow, #doc-arrow { fill: var(--edge); }
#arrow-unbounded { fill: var(--fail); }
.legend { display: flex; flex-wrap: wrap; justify-content: center; gap: 0 1.4rem; margin: 0; color: var(--muted); font-size: .8rem; }
.legend span::before { content: ""; display: inline-block; width: 1.5rem; margin-right: .4rem; border-top: 2px solid var(--edge); vertical-align: middle; }
.legend .async::before { border-top-style: dashed; }
.legend .inferred::before { border-top-style: dotted; }
.legend .unbounded::before { border-color: var(--fail); }
.legend i { font-style: normal; }
.matrix :is(th, td) { min-width: 0; padding: .15rem .2rem; background: none; font-size: .8rem; text-align: center; vertical-align: middle; }
.matrix th:first-child { text-align: left; white-space: nowrap; }
.matrix td { color: var(--muted); }
.matrix .unbounded, i.unbounded { color: var(--fail); }
.matrix .node {
  display: grid; align-content: center; min-height: 2.6rem; padding: .1rem .3rem; border: 1px solid var(--tone); border-radius: 6px;
  background: color-mix(in srgb, var(--tone) 9%, var(--card)); font-size: .72rem; line-height: 1.2;
}

/* The two views */
nav > span { display: contents; }
#document, #evidence { scroll-margin-top: 100vh; }
body:has(#evidence:target, #evidence :target) #document,
body:has(#document):not(:has(#evidence:target, #evidence :target)) :is(#evidence, nav > span) { display: none; }

/* Both pages */
:is(#document, #evidence) section > :is(p, ul, ol), #rules details { max-width: 58rem; margin: .6rem 0; }
:is(#document, #evidence) section > * > li { margin: .35rem 0; }
:is(#document, #evidence) h2 { margin-top: 1.8rem; padding-bottom: .2rem; border-bottom: 1px solid var(--line); font-size: 1.3rem; }
:is(#document, #evidence) section > h3 { margin-top: 1.4rem; font-size: 1.1rem; }
:is(#document, #evidence) .badge { min-width: 0; }
:is(#document, #evidence) .scroll { border: 1px solid var(--line); border-radius: 10px; background: var(--card); }
:is(#document, #evidence) tr:last-child td { border-bottom: 0; }

/* Meeting document */
#document svg { display: block; max-width: 100%; margin: .8rem 0; }
#document td { min-width: 4.5rem; overflow-wrap: break-word; }
#document :is(th, td) + * { border-left: 1px solid var(--line); }
#doc-opening > p:first-child { font-size: 1.15rem; }
.box { margin: 1rem 0; padding: .1rem 1rem; border: 1px solid var(--edge); border-radius: .5rem; background: var(--card); break-inside: avoid; }
.cite { font-size: .87em; overflow-wrap: anywhere; }

/* Checklist page */
.cross { color: var(--fail); font-weight: 700; }
#summary td:first-child { font-weight: 600; }
#checklist > ul { padding-left: 0; list-style: none; }
:is(#checklist, #fixes, #reviewer-risks) li ul { margin: .2rem 0; padding-left: 2.2rem; font-size: .93rem; list-style: disc; }
:is(#checklist, #fixes, #reviewer-risks) li li { margin: .15rem 0; }
#evidence #fixes > ol > li { margin: .8rem 0; }
#record td { height: 2.2rem; }
#record :is(th, td) + * { width: 18%; border-left: 1px solid var(--line); }
.fold > summary, .excerpt > summary { width: fit-content; color: var(--accent); font-size: .87rem; font-weight: 400; }
li > .fold > summary { margin-left: 1.2rem; }
.excerpt:not([open]) { display: inline-block; margin-left: .6rem; }
.explain { font-size: .87rem; }
#rules h3 { margin-top: .8rem; }

/* Filling in */
.controls, #save { display: none; }
@media screen {
  .fillable { scroll-padding-bottom: 7rem; }
  .fillable :is(.paper, #record tr:has(td:first-child:empty)) { display: none; }
  .fillable .controls { display: inline; }
  .fillable #save { display: flex; }
}
button { padding: .1rem .6rem; color: var(--accent); font-size: .87rem; cursor: pointer; }
.choices { display: inline-flex; flex-wrap: wrap; align-items: baseline; gap: 0 .8rem; margin: 0 .3rem; }
li .choices { margin-left: .8rem; }
.choices label { white-space: nowrap; cursor: pointer; }
.choices label:has(:checked) { color: var(--text); font-weight: 600; }
.choices input { margin: 0 .3rem 0 0; vertical-align: -.12em; accent-color: var(--accent); }
.choices button { padding: 0; border: 0; background: none; text-decoration: underline; }
.inputs { display: flex; flex-wrap: wrap; align-items: center; gap: .3rem .8rem; margin: .3rem 0 .6rem; }
.inputs:empty, .warning:empty { display: none; }
.inputs label { display: flex; align-items: center; gap: .4rem; white-space: nowrap; }
.inputs :is(.why, .title) { flex: 1 1 22rem; flex-wrap: wrap; }
.inputs :is(input, select) { color: var(--text); }
.inputs input { flex: 1 1 auto; width: 8.5rem; }
.inputs ::placeholder { color: var(--muted); }
.inputs [aria-invalid][aria-describedby] { border-color: var(--fail); outline-color: var(--fail); }
td .inputs { margin: 0; }
#problem { flex-basis: 100%; color: var(--fail); font-size: .87rem; }
.warning { display: block; margin-bottom: .6rem; color: var(--partial); font-size: .87rem; }
.warning button { margin-right: .4rem; }
#leftovers { border-color: var(--partial); }
#save { position: sticky; bottom: 0; margin: 1.5rem 0 0; padding: .5rem 0; border-top: 1px solid var(--line); background: var(--page); font-size: .87rem; }
#save button { padding: .25rem .8rem; border-color: var(--accent); background: var(--accent); color: var(--card); font-weight: 600; }
#save code { display: block; user-select: all; }
@media screen and (max-width: 36rem) {
  .fillable #record table:has(input) thead { display: none; }
  .fillable #record tr:has(input) { display: grid; grid-template-columns: 1fr 1fr; }
  .fillable #record tr:has(input) td { width: auto; height: auto; border: 0; }
  .fillable #record tr:has(input) td:first-child { grid-column: span 2; }
}

/* Merged page */
.bar .holds { color: var(--pass); }
.bar .breaks { color: var(--fail); }
.bar .accepted { color: var(--accepted); }
.bar { display: block; width: 100%; height: .5rem; border-radius: 3px; background: var(--inset); fill: currentColor; }
.bar .unknown { fill: #e0b75a; }

/* Code and tables */
[data-line] { display: block; padding-left: 3rem; color: inherit; }
[data-line]::before { content: attr(data-line); display: inline-block; width: 3rem; margin-left: -3rem; color: var(--muted); }
mark { background: color-mix(in srgb, var(--fail) 13%, var(--card)); }
.scroll { margin-bottom: .6rem; overflow-x: auto; }
table { width: 100%; border-collapse: collapse; font-size: .87rem; }
th, td { padding: .4rem .6rem; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
th { background: var(--inset); font-weight: 600; }
td { min-width: 6.8rem; overflow-wrap: anywhere; }
td code { font-size: .75rem; }
td:has(code) { min-width: 12rem; }

@media screen and (max-width: 60rem) {
  .map { display: block; }
  .canvas svg { min-width: 36rem; }
  .panel { border-top: 1px solid var(--line); border-left: 0; }
}

@page { margin: 12mm; }
@media print {
  :root { --page: #fff; font-size: 10px; line-height: 1.3; print-color-adjust: exact; }
  body { padding: 0; }
  nav, .panel, .explain, .excerpt:not([open]), #rules:not(:has([open])), #rules details:not([open]) { display: none; }
  #document svg, .canvas svg { max-height: 56mm; }
  .map { display: block; }
  .scroll { overflow: visible; }
  td, td:has(code) { min-width: 6.4rem; }
  tr, pre, #document li, .map, [id^=recorded-], li li { break-inside: avoid; }
  h2, h3, #document p:has(+ :is(ol, .scroll)), .fold[open] > summary { break-after: avoid; }
}
`;
