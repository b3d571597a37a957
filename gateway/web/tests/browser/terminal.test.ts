import { test } from 'node:test';

import { list, post, put, until } from './api.ts';
import { check } from './axe.ts';
import { visitAs, workAt } from './browser.ts';
import { cinemaWithFood } from './till.ts';

void test('the back office shows food and the card terminal, and settles a refund that the terminal owes', async () => {
  const { cinema, show } = await cinemaWithFood();
  const path = `/v1/cinemas/${cinema.id}`;
  const order = {
    tickets: [{ show_id: show, seats: [{}] }],
    items: [{ code: 'popcorn', quantity: 2 }],
    payment: { terminal: 2000, cash: 150 },
  };
  const { basket_id } = await post<{ basket_id: string }>(`${path}/baskets/quote`, order);
  await put(`${path}/baskets/${basket_id}`, order);

  const page = await visitAs('manager', '/staff/reports');
  await workAt(page, cinema);
  const dialog = page.getByRole('dialog');
  const food = page.getByRole('row', { name: /^Food and drink at the till.*1[,.]50.*7[,.]50.*9[,.]00/ }).first();
  await food.getByRole('button', { name: /7[,.]50/ }).click();
  await dialog.getByRole('heading', { name: /^Terminal/ }).waitFor();
  await dialog.getByRole('link').click();
  await page.getByText('refund on the terminal too').waitFor();
  await check(page, '/staff/bookings');

  await post(`/v1/shows/${show}/cancel`, { reason: 'The projector is broken.' });
  await until(async () => (await list(`${path}/reports/owed-money`)).length === 1);
  await page.goto('/staff/owed');
  const owed = page.getByRole('row', { name: /Not yet refunded on the card terminal.*12[,.]50/ });
  await owed.getByRole('button').click();
  await dialog.getByRole('radio', { name: 'Refunded on the card terminal', checked: true }).waitFor();
  await dialog.getByRole('button', { name: 'Paid out' }).click();
  await page.getByText('Nothing is owed to customers.').waitFor();
});
