/** What the search knows about the words of a question, by language. */

/** Words that say nothing about a question's subject. */
export const FILLERS: Record<string, string> = {
  en: `a about actually also am an and another any anyway are aren as at be because been being between but by called can cannot could define
    definition did didn difference different do does doesn don explain for from get gets go goes had happen happens has have how i if in
    into is isn it its just like make makes many me mean meaning means much must my need needed needs of on or our please possible purpose
    really should show so some still such than that the their them then there these they this to us use used using versus very vs
    want was we were what when where whether which who why will with work works would you your`,
  de: `aber als am auch auf aus bedeutet bei beim bitte brauche brauchen braucht da dann das dass dem den denn der des die dient diese
    eigentlich ein eine einem einen einer eines er erkläre es funktionieren funktioniert für geht gibt haben hat heißt ich im ist kann
    können macht man mein meine mir mit möglich muss müssen oder passiert sein sich sie sind soll sollte um und unterschied vom von
    wann warum was welche wenn wer werden weshalb wie wieso wir wird wo wofür wozu zu zum zur zwischen`,
};

/** Words that people add to a topic, as in "circuit breaker pattern". */
export const GENERIC =
  /\b(distributed systems?|verteilten? system\w*|algorithm\w*|proto[ck]oll?[se]?|patterns?|muster|problems?|theorem|at the same time)\b/gi;

/** Each word of a group also finds the others, with less weight. The groups include forms that have no common stem. */
export const SYNONYMS: Record<string, string[]> = {
  en: [
    "node server machine replica computer cluster",
    "crash die died dead kill down",
    "fail failure fault outage",
    "leader primary master",
    "elect choose chosen pick select",
    "lose lost loss disappear vanish",
    "delete remove erase",
    "twice duplicate double",
    "stale outdated old",
    "pause freeze hang stall stuck",
    "slow long delay lag",
    "fast quick",
    "restart reboot",
    "partition split disconnect",
    "agree agreement consensus",
    "traitor malicious liar lie lying",
    "concurrent simultaneous parallel",
    "hold holder held",
    "write writer wrote written",
    "send sent",
    "reply response answer",
    "prevent avoid",
    "undo rollback compensate",
    "database store",
    "sync synchronize",
    "number size",
  ],
  de: [
    "Knoten Server Rechner Replikat",
    "Absturz abstürzen abgestürzt stürzt stirbt",
    "Ausfall ausfallen ausgefallen fällt Absturz",
    "Leader Anführer Primary Master",
    "Verlust verlieren verloren",
    "löschen entfernen",
    "doppelt zweimal Duplikat",
    "langsam lange dauert",
    "Sperre Lock",
    "Wiederholung Retry",
    "Quorum Quoren",
    "nebenläufig gleichzeitig parallel",
    "Anzahl Zahl Größe Clustergröße",
  ],
};
