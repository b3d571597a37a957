// Child processes that end with the test.

import { execFile, spawn, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

export const run = promisify(execFile);

/** Repeats an attempt that throws, for two minutes at most. */
export async function eventually<T>(attempt: () => T | Promise<T>): Promise<T> {
  const end = performance.now() + 120_000;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (performance.now() > end) throw error;
      await sleep(200);
    }
  }
}

const stops: (() => Promise<unknown>)[] = [];
export const stopAll = () => Promise.all(stops.splice(0).map(stop => stop()));

/** Returns once the process has printed `ready`. */
export async function start(program: string, args: string[], ready: RegExp, options: SpawnOptions = {}) {
  const child = spawn(program, args, options);
  const ended = once(child, 'exit');
  let output = '';
  for (const stream of [child.stdout!, child.stderr!]) stream.on('data', part => (output += String(part)));
  const stop = async (signal: NodeJS.Signals = 'SIGTERM') => {
    child.kill(signal);
    await ended;
    return child.exitCode;
  };
  stops.push(stop);
  await eventually(() => {
    if (!ready.test(output) && child.exitCode === null) throw new Error(`${program} is not ready:\n${output}`);
  });
  if (child.exitCode !== null) throw new Error(`${program} has ended:\n${output}`);
  return { stop, output: () => output };
}
