/** The class page's only script: clicking a column heading sorts by it, and clicking again reverses the order. */
export const sorting = `
for (const button of document.querySelectorAll('.matrix thead button'))
  button.addEventListener('click', () => {
    const header = button.closest('th');
    const body = header.closest('table').tBodies[0];
    const column = [...header.parentNode.children].indexOf(header);
    const direction = header.getAttribute('aria-sort') === 'descending' ? 'ascending' : 'descending';
    for (const other of header.parentNode.children) other.removeAttribute('aria-sort');
    header.setAttribute('aria-sort', direction);
    const valueOf = (row) => {
      const cell = row.children[column];
      return cell.dataset.value === undefined ? cell.textContent : Number(cell.dataset.value);
    };
    const sign = direction === 'ascending' ? 1 : -1;
    const compare = (a, b) => (typeof a === 'number' ? a - b : b.localeCompare(a, 'es', { numeric: true }));
    const rows = [...body.rows].sort((one, other) => sign * compare(valueOf(one), valueOf(other)));
    body.append(...rows);
  });
`;
