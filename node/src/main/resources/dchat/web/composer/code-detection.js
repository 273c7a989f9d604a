// @ts-check
/** Tells pasted code from prose. When in doubt it answers prose, because a block would hide mentions and links. */

import { diffAt } from '../messages/pasted.js';

const TRACE = /^\s+(?:at \D.*(?:\.\w+:(?:line )?\d+|:\d+:\d+)|File ".*", line \d|\/\S+\.go:\d)/;
const TRACE_HEADING = /(?:Exception|Error)\b|^(?:Traceback|panic)/;
const COMMENT = /^\s*(?:\/\/|\/\*|#(?: |$)|-- )|^\s+\*/;
const PROSE =
  /^(?:[-*>•] (?![a-z_]+:(?: |$))|\d+[.)] |\||https?:|@[a-z][\w.-]*[,:]? |(?:[\p{L}'’]+[,.:]? ){3}|\p{Lu}\p{Ll}+[ ,])/u;
const CODE = [
  /(?:[{[]|[\w ]\(|; \})$|^\s*[}\])]+[,;]?$|(?:=|\w\().*;$|^\s+[\w-]+:? \S+;$/,
  /^\s*(?:(?:const|let|var|val|export) )?[\w.$[\]-]+(?:=\S| [:+]?= (?:\S+$|.*[(["']))/,
  /^\s*(?:await |return )?[\w.$:]+\(.*\),?$|^\s*"[^"]+": ?[\d"{[tfn]|^\s*<[/!?]?[a-zA-Z][\w-]*(?:[ />].*)?>$/,
  /^\s*(?:(?:async )?def \w+\(|class [A-Z]\S*:$|(?:if|elif|for|while|with) .*[(=<>.].*:$|(?:else|try):$)|^\s+return\b/,
  /^(?:import|package|using) (?:[\w.]+|.*[;'"])$|^from [\w.]+ import |^#include |^#!\/|^\$ [a-z.]/,
  /^\s*(?:SELECT|FROM|WHERE|(?:LEFT )?JOIN|(?:GROUP|ORDER) BY|INSERT INTO|(?:CREATE|ALTER) TABLE|RUN|COPY) .*[a-z*]|^\s+[a-z_]+ +[A-Z]{3,}.*,$/,
  / \\$|; (?:then|do)$|^\s*(?:fi|esac)$|^\s+--?[a-z]|^(?:sudo|git|kubectl|docker|curl|npm|mvn|\.\/\S+) (?:\S+ ){0,3}--?[a-z]/,
  /^ +(?:- )?[a-z][\w./-]*:(?: \S+| ["'[{].*)?$/,
];

/** Returns the language of code, an empty string if that is unknown, or null for prose. @param {string} text */
export function languageOf(text) {
  const all = text.split('\n').filter((line) => line.trim());
  if (all.length < 2) return null;
  if (diffAt(all, 0) === all.length) return 'diff';
  if (all.some((line) => line.trimStart().startsWith('```'))) return null;
  // The ends of a line are enough, and keep the patterns fast.
  const lines = all
    .filter((line) => !COMMENT.test(line))
    .map((line) => (line.length > 200 ? line.slice(0, 100) + line.slice(-100) : line).trimEnd());
  const isCode = (/** @type {string} */ line) =>
    !/^\s*(?:[-*>•]|\d+[.)]) (?![\w-]+:)|^[-*>]|^https?:/.test(line) && CODE.some((pattern) => pattern.test(line));
  const others = lines.filter((line) => !isCode(line));
  const sentences = others.filter((line) => PROSE.test(line));
  if (lines.some((line) => TRACE.test(line)) && sentences.every((line) => TRACE_HEADING.test(line))) return '';
  if (sentences.length || lines.length - others.length < Math.max(2, lines.length * 0.4)) return null;
  return /^[\s[]*\{\s*"/.test(text) ? 'json' : '';
}
