// What the file leaves open. An answered question stays, so that its answer can be changed.

import { imports as text } from '../../text/imports.ts';
import { Button } from '../../ui/button.tsx';
import type { Question, Reading } from './upload.ts';

interface Props {
  questions: Question[];
  reading: Reading;
  onChange: (reading: Reading) => void;
}

export function Questions({ questions, reading, onChange }: Props) {
  const answers = reading.answers ?? {};
  const answer = (id: string, choice: string) => onChange({ ...reading, answers: { ...answers, [id]: choice } });
  const chosen = ({ id, kind, answer }: Question) => answers[id] ?? answers[kind] ?? answer;
  const subjectOf = ({ kind, subject }: Question) => (kind === 'which-column' && text.fields[subject]) || subject;
  const labelOf = ({ kind }: Question, id: string, label: string) =>
    (kind === 'ignored-column' && text.fields[id]) || (text.choices[id]?.(label) ?? label);
  // The server takes an answer under the name of a kind for all its questions.
  const fitsOpenOnes = (question: Question) => {
    const open = questions.filter(other => other.kind === question.kind && !chosen(other));
    return open.length > 1 && open.every(({ choices }) => choices.some(({ id }) => id === chosen(question)));
  };
  return (
    <section class="panel">
      <h2>{text.questions}</h2>
      {questions.map(question => (
        <fieldset key={question.id} class="field">
          <legend>
            {text.asked[question.kind]?.(subjectOf(question)) ?? question.text}{' '}
            <span class="soft">{text.inLine(question.line)}</span>
          </legend>
          {question.choices.map(({ id, label }) => (
            <label key={id} class="check">
              <input
                type="radio"
                name={question.id}
                checked={chosen(question) === id}
                onChange={() => answer(question.id, id)}
              />
              {labelOf(question, id, label)}
            </label>
          ))}
          {fitsOpenOnes(question) && (
            <Button class="small" onClick={() => answer(question.kind, chosen(question)!)}>
              {text.sameForAll}
            </Button>
          )}
        </fieldset>
      ))}
    </section>
  );
}
