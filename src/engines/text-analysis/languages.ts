/** The grammar by which authors define terms and name the parts of a lesson. Data only: each entry lists alternatives of a pattern. */
import type { Language } from "#shared/languages.ts";

interface Grammar {
  /** Abbreviations whose period doesn't end a sentence. Nor does the period of an initial. */
  readonly abbreviations: string;
  readonly definite: string;
  readonly indefinite: string;
  /** Can be inside a term: "margin of error". */
  readonly joiners: string;
  /** Never part of a term. English has the stop words of search too. */
  readonly functionWords: string;
  /** A sentence that starts with one depends on the one before. */
  readonly pronouns: string;
  readonly copulas: string;
  /** Between a term and its meaning. */
  readonly defines: string;
  /** Between a meaning and its term. */
  readonly names: string;
  /** Words between a term and the condition that defines it, like "if" in "A number is prime if …". */
  readonly conditions: string;
  /** Before another name for the same thing. */
  readonly alias: string;
  /** Prepositions that put a term at the start of its explanation, like "in" in "In shaping, we reward …". */
  readonly within: string;
  /** Headings and labels that say what kind of text follows, not what it's about. */
  readonly framing: string;
  /** The same for texts that teach nothing new. */
  readonly asides: string;
  readonly examples: string;
  /** Headings of sections in which authors state their main points again. */
  readonly summaries: string;
  /** Words that point to a picture. */
  readonly pictures: string;
  readonly exercises: string;
  /** Asks whether a claim holds. */
  readonly trueOrFalse: string;
  readonly objectives: string;
  readonly glossary: string;
  /** Counted parts of a course. */
  readonly units: string;
  readonly continued: string;
  /** Before the number of a problem on a sheet. */
  readonly problems: string;
  /** What announces its solution. */
  readonly solutions: string;
  /** Titles of files about how a course is run. */
  readonly organization: string;
}

const grammars: Readonly<Record<Language, Grammar>> = {
  en: {
    abbreviations: "Mrs?|Ms|Dr|Prof|St|Mt|Jr|Fig|Eq|Ex|No|vs?|ca?|cf|al|pp?|approx",
    definite: "the",
    indefinite: "an?|any",
    joiners: "of(?: the)?",
    functionWords: "each|every|however",
    pronouns: "this|that|these|those|it|they",
    copulas: "is|are",
    defines:
      "(?:is|are|can be) defined as|refers? to|means(?! that| of)|denotes|describes|measures(?= the| how)|(?:states|holds|says) that|(?:occurs?|happens?|exists?|arises?|is)(?= when )",
    names:
      "called|known as|termed|referred to as|said to be|(?:call|refer to) (?:this|these|it)(?: [a-z]+(?= as | an? | the ))?(?: as)?|(?<=what \\S{1,20} )call",
    conditions: "if|when|to be|as(?= the)",
    alias: "or|(?:also|sometimes|often) (?:called|known as|referred to as)",
    within: "in|with|during|under|according to",
    framing:
      "introduction|intro|overview|welcome|motivation|background|definitions?|terminology|notes?|remarks?|discussion|idea|basics",
    asides:
      "case study|aside|review|outline|agenda|today|announcements|thank you|questions|acknowledge?ments|demo|link to learning|(?:further|additional) resources|next (?:steps|time)",
    examples: "(?:worked )?examples?",
    summaries:
      "(?:chapter |section |key concepts and )?summary|conclusions?|recap|wrap-up|key (?:points|takeaways)",
    pictures:
      "fig(?:ure|\\.) ?\\d+|(?:the|this) (?:figure|diagram|picture|photo|illustration)|(?:the|this) (?:graph|chart|plot|image) (?:shows|above|below)",
    exercises:
      "exercises?|practice(?: problems)?|(?:review|practice|discussion|self-check|critical thinking|personal application) questions?|(?:test prep )?(?:multiple.choice|short answer|extended response)(?: questions)?|check your understanding|homework|quiz|your turn|try it|references|bibliography|(?:table of )?contents|further reading",
    trueOrFalse: "true(?: or |/)false",
    objectives: "(?:(?:chapter |section )?learning )?objectives|learning (?:goals|outcomes)",
    glossary: "glossary|key terms|vocabulary",
    units: "chapter|section|lecture|lesson|unit|week|part|module|slide|step",
    continued: "cont|cont['’]?d|continued|cnt|ctd",
    problems: "problem|exercise|question|task|activity|example|ex|q|p",
    solutions: "(?:sample |model |worked |suggested )?(?:solutions?|answers?)(?: key)?|sol|ans",
    organization:
      "syllabus|course (?:outline|information|overview|policies|logistics)|logistics|administrivia|(?:course |class )?schedule|grading(?: policy)?|faq|office hours|code of conduct|academic (?:integrity|honesty)|attendance|late (?:work|policy)",
  },
  de: {
    abbreviations: "bzw|vgl|ggf|sog|evtl|bspw|inkl|engl|Abb|Nr|Kap|Abs|Tab|insb|lat|griech|Mio|allg",
    definite: "der|die|das|den|dem",
    indefinite: "eine?|eine[mnr]",
    joiners: "der|des|von",
    functionWords:
      "und|oder|nicht|keine?n?|alle[nr]?|nur|auch|für|mit|auf|aus|zu[mr]?|im|beim?|wenn|wie|jede[rs]?|als|wir|ist|sind",
    pronouns: "dies(?:e[mnrs]?)?|es|er|sie|dabei|damit|dadurch|daher|dann|dazu|hier|hierbei|das(?= ist)",
    copulas: "ist|sind",
    defines: "bezeichnet(?: man)?|beschreibt|bedeutet|versteht man|besteht aus|ist definiert als",
    names:
      "nennt man(?: auch)?|nennen wir|heißt|heißen|bezeichnet man als|spricht man von|als(?= [^,.]{3,50} bezeichnet)",
    conditions: ", wenn|, falls",
    alias: "oder|auch",
    within: "beim?|unter|als",
    framing:
      "einführung|einleitung|überblick|willkommen|(?:be|an)merkung(?:en)?|(?:weitere )?hinweise?|diskussion|idee|beobachtung(?:en)?|terminologie",
    asides: "ausblick|wiederholung|erinnerung|gliederung|ergebnis",
    examples: "beispiele?",
    summaries: "zusammenfassung|fazit",
    pictures: "abb(?:ildung|\\.) ?\\d+|in der (?:abbildung|grafik)|im bild",
    exercises: "übung(?:en)?|aufgaben?|literatur|quellen|inhalt(?:sverzeichnis)?",
    trueOrFalse: "(?:wahr|richtig) oder falsch",
    objectives: "lernziele",
    glossary: "glossar",
    units: "kapitel|abschnitt|vorlesung|woche|teil|folie|schritt",
    continued: "forts|fortsetzung",
    problems: "(?:haus|präsenz|übungs|zusatz)?aufgabe|übung|frage|beispiel",
    solutions: "(?:muster)?lösung(?:en|svorschlag|sskizze|shinweise)?|antwort(?:en)?",
    organization:
      "organisation|organisatorisches|modulbeschreibung|semesterplan|terminplan|termine|sprechstunden?|prüfungsmodalitäten|benotung",
  },
  es: {
    abbreviations: "Sra?|Dra|Uds?|págs?|ej|aprox|núm",
    definite: "el|la|los|las",
    indefinite: "una?|unos|unas",
    joiners: "de(?: la)?|del",
    functionWords: "y|que|en|con|por|para|se|sus?|lo|si|como|más|cada|otr[oa]s?|tod[oa]s?|también|cuando",
    pronouns: "est[eoa]s?|es[eoa]s?|ell[oa]s?|aquí",
    copulas: "es|son",
    defines: "se defines?n? como|se refieren? al?|consisten? en|significa|(?:ocurre|se produce)(?= cuando )",
    names:
      "se (?:les? )?(?:llaman?|denominan?|conocen? como)|(?:llamad|denominad)[oa]s?|conocid[oa]s? como|reciben? el nombre de",
    conditions: "si|cuando",
    alias: "o|también llamad[oa]s?",
    within: "en|según",
    framing: "introducción|bienvenida|motivación|definición|notas?|observación",
    asides: "repaso",
    examples: "ejemplos?",
    summaries: "resumen|conclusi(?:ón|ones)",
    pictures: "figura \\d+|la figura|el diagrama",
    exercises: "ejercicios?|preguntas de repaso|práctica|referencias|bibliografía|índice",
    trueOrFalse: "verdadero o falso",
    objectives: "objetivos(?: de aprendizaje)?",
    glossary: "glosario|términos clave",
    units: "capítulo|sección|lección|unidad|semana|tema|parte|paso",
    continued: "continuación",
    problems: "problema|ejercicio|pregunta|cuestión|ejemplo",
    solutions: "soluci(?:ón|ones)|respuestas?|resolución",
    organization:
      "guía docente|programa del curso|sílabo|cronograma|horario|tutorías|criterios de evaluación",
  },
  fr: {
    abbreviations: "Mme|MM|env|chap",
    definite: "le|la|les",
    indefinite: "une?|des",
    joiners: "de(?: la)?|du|des",
    functionWords: "et|ou|que|qui|dans|pour|par|avec|sur|ne|pas|chaque|nous|vous",
    pronouns: "ce|cet|cette|ces|cela|ceci|ils?|elles?|ici",
    copulas: "est|sont",
    defines: "désigne(?:nt)?|se définit comme|consiste (?:à|en)|signifie",
    names: "appelée?s?|s['’]appelle|on parle(?: alors)? de",
    conditions: "si|lorsque",
    alias: "ou|aussi appelée?s?",
    within: "dans|selon",
    framing: "bienvenue|définitions?|remarques?",
    asides: "rappels?",
    examples: "exemples?",
    summaries: "résumé",
    pictures: "la figure|le schéma",
    exercises: "exercices?|références|bibliographie|sommaire",
    trueOrFalse: "vrai ou faux",
    objectives: "objectifs",
    glossary: "glossaire|lexique",
    units: "chapitre|leçon|semaine|partie|étape",
    continued: "suite",
    problems: "exercice|problème|exemple",
    solutions: "corrigés?|corrections?|réponses?",
    organization: "plan de cours|modalités(?: d.évaluation)?|informations pratiques|emploi du temps",
  },
  ar: {
    abbreviations: "د",
    definite: "",
    indefinite: "",
    joiners: "",
    functionWords: "في|من|على|إلى|عن|أن|ما|لا|كل|التي|الذي",
    pronouns: "و?هذا|و?هذه|ذلك|تلك",
    copulas: "",
    defines: "(?:هو |هي )?عبارة عن|هو|هي|يعني|تعني",
    names: "و?[يت]ُ?سمّ?ى|[يت]ُ?عرف باسم",
    conditions: "إذا",
    alias: "أو",
    within: "",
    framing: "مقدمة|تمهيد|تعريف|ملاحظة",
    asides: "",
    examples: "مثال|أمثلة",
    summaries: "ملخص|الخلاصة",
    pictures: "الشكل \\d+|في الشكل",
    exercises: "تمارين|أسئلة|المراجع",
    trueOrFalse: "صح (?:أم|أو) خطأ",
    objectives: "الأهداف|أهداف التعلم",
    glossary: "المصطلحات",
    units: "الفصل|الدرس|الوحدة",
    continued: "تابع",
    problems: "(?:ال)?(?:تمرين|سؤال|مسألة|مثال)",
    solutions: "الحل|الحلول|الإجابة|الجواب",
    organization: "خطة المقرر|توصيف المقرر|الساعات المكتبية",
  },
};

/** A pattern for these entries in any language. Courses mix languages, and their grammars hardly overlap. */
export function inAnyLanguage(...entries: (keyof Grammar)[]): string {
  const all = Object.values(grammars).flatMap((grammar) => entries.map((entry) => grammar[entry]));
  return `(?:${all.filter((each) => each !== "").join("|")})`;
}

/** The same for English alone. */
export const inEnglish = (...entries: (keyof Grammar)[]): string =>
  `(?:${entries.map((entry) => grammars.en[entry]).join("|")})`;

/** Matches a text that is nothing but one of these entries, perhaps with a number. */
export function wholly(...entries: (keyof Grammar)[]): RegExp {
  return new RegExp(`^[\\d. ]{0,9}${inAnyLanguage(...entries)}(?: \\d[\\d.]{0,5})?[:!?]?$`, "iu");
}
