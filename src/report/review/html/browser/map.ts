import { all } from './dom.ts';

/** Pointing at a service or a dependency dims the arrows of the others. */
export function setUpMap(): void {
  for (const map of all('.map')) {
    const highlight = ({ target }: Event): void => {
      const box = target instanceof Element ? target.closest<HTMLElement>('div[data-from], div[data-to]') : null;
      for (const { classList, dataset } of all('path', map))
        classList.toggle('dim', box !== null && dataset.from !== box.dataset.from && dataset.to !== box.dataset.to);
    };
    for (const type of ['pointerover', 'pointerleave', 'focusin']) map.addEventListener(type, highlight);
    map.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape') map.querySelector('[open]')?.removeAttribute('open');
    });
  }
}
