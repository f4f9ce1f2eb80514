/** The script that runs in the reader's browser. It writes text from the review with `append`, never as markup. */
export const SCRIPT = `
const byId = (id) => document.getElementById(id);
const all = (selector) => [...document.querySelectorAll(selector)];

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

function reveal(hash) {
  const target = byId(hash.slice(1));
  if (!target) return;
  target.closest('details')?.setAttribute('open', '');
  target.scrollIntoView();
}

if (byId('map-data')) setUpMap();
byId('theme').addEventListener('change', (event) => {
  document.documentElement.dataset.theme = event.target.value;
});
for (const link of all('a[href^="#"]')) link.addEventListener('click', () => reveal(link.hash));
if (location.hash) reveal(location.hash);

addEventListener('beforeprint', () => {
  if (!byId('print-details').checked) return;
  const closed = all('.fold:not([open])');
  for (const section of closed) section.open = true;
  addEventListener('afterprint', () => {
    for (const section of closed) section.open = false;
  }, { once: true });
});
`;
