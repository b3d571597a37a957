// Signals the result by sound and vibration, because people at the door look at the customers.

let audio: AudioContext | undefined;

/** Browsers allow sound only after a click. */
export function allowSound(): void {
  audio ??= new AudioContext();
  void audio.resume();
}

export function signal(isGood: boolean): void {
  navigator.vibrate?.(isGood ? 60 : [120, 80, 120]);
  if (!audio) return;
  const start = audio.currentTime;
  for (const [i, pitch] of (isGood ? [880] : [220, 180]).entries()) {
    const tone = audio.createOscillator();
    const volume = audio.createGain();
    tone.frequency.value = pitch;
    tone.type = isGood ? 'sine' : 'square';
    volume.gain.value = 0.2;
    tone.connect(volume).connect(audio.destination);
    tone.start(start + i * 0.2);
    tone.stop(start + i * 0.2 + 0.14);
  }
}
