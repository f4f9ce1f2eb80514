/** The script that runs in the reader's browser. It writes text from the review with `append`, never as markup. */
export const SCRIPT = `
const byId = (id) => document.getElementById(id);
const all = (selector, root = document) => [...root.querySelectorAll(selector)];

function create(tag, ...children) {
  const element = document.createElement(tag);
  element.append(...children);
  return element;
}

function describeOutage({ title, affected }, services) {
  const lists = affected.map(([service, indexes]) => {
    const { name, entryPoints } = services[service];
    const items = indexes.map((index) => create('li', entryPoints[index][0], ' ', create('code', entryPoints[index][1])));
    const share = ': ' + indexes.length + ' of ' + entryPoints.length + ' entry points';
    const list = create('details', create('summary', name + share), create('ul', ...items));
    // A long list would push the other services out of view.
    list.open = items.length <= 10 || affected.length === 1;
    return list;
  });
  if (lists.length === 0) lists.push(create('p', 'No entry point was traced to it. Some may still depend on it.'));
  return [create('h3', title), ...lists];
}

function setUpMap() {
  const { services, outages } = JSON.parse(byId('map-data').textContent);
  const hint = [...byId('impact').children];
  const shapes = all('[data-outage]');
  let selected = '';

  function select(index) {
    selected = index;
    const outage = outages[index];
    byId('outage').value = index;
    if (byId('outage').selectedIndex < 0) byId('outage').value = '';
    byId('impact').replaceChildren(...(outage ? describeOutage(outage, services) : hint));
    for (const shape of shapes) {
      const position = outage?.highlight.indexOf(shape.id);
      shape.classList.toggle('affected', position >= 0);
      shape.classList.toggle('unaffected', position === -1);
      if (shape.matches('.node')) shape.setAttribute('aria-pressed', position === 0);
    }
  }

  for (const shape of shapes) {
    const toggle = () => select(selected === shape.dataset.outage ? '' : shape.dataset.outage);
    shape.addEventListener('click', toggle);
    shape.addEventListener('keydown', (event) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      toggle();
    });
  }
  byId('outage').addEventListener('change', (event) => select(event.target.value));
  addEventListener('keydown', (event) => {
    if (event.key === 'Escape') select('');
  });
}

function applyFilters() {
  const service = byId('service-filter').value;
  const verdict = byId('verdict-filter').value;
  const active = service !== '' || verdict !== '';
  const tagged = '[data-services], [data-verdict]';
  for (const row of all(tagged, byId('appendix'))) {
    const otherService = service !== '' && row.dataset.services?.split(' ').includes(service) === false;
    const otherVerdict = verdict !== '' && (row.dataset.verdict ?? verdict) !== verdict;
    row.hidden = otherService || otherVerdict;
  }
  for (const section of all('#details .section')) {
    const rows = all(':scope > ul > li, tbody > tr', section);
    section.hidden = rows.length > 0 && rows.every((row) => row.hidden);
    if (section.querySelector(service === '' ? '[data-verdict]' : tagged)) section.open = active;
  }
  const items = all('.guideline > ul > li');
  const shown = items.filter((item) => !item.hidden).length + ' of ' + items.length + ' items shown.';
  const scope = service === '' ? '' : ' Verdicts and counts still cover all services.';
  byId('filter-status').textContent = active ? shown + scope : '';
}

function reveal(hash) {
  const target = byId(hash.slice(1));
  if (!target) return;
  if (target.closest('[hidden]')) {
    for (const filter of all('#filters select')) filter.value = '';
    applyFilters();
  }
  target.closest('details')?.setAttribute('open', '');
  target.scrollIntoView();
}

if (byId('map-data')) setUpMap();
byId('filters').addEventListener('change', applyFilters);
byId('theme').addEventListener('change', (event) => {
  document.documentElement.dataset.theme = event.target.value;
});
for (const link of all('a[href^="#"]')) link.addEventListener('click', () => reveal(link.hash));
if (location.hash) reveal(location.hash);

addEventListener('beforeprint', () => {
  if (!byId('print-details').checked) return;
  const closed = all(':is(#background, #details) :is(.section, .fold):not([open])');
  for (const section of closed) section.open = true;
  addEventListener('afterprint', () => {
    for (const section of closed) section.open = false;
  }, { once: true });
});
`;
