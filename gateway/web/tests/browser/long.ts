import { test, type TestContext } from 'node:test';

export const isLong = !!process.env.TEST_LONG;

/** A variation of another test, which only `make test-long` runs. */
export function longTest(name: string, run: (t: TestContext) => Promise<void>): void {
  if (isLong) void test(name, run);
}
