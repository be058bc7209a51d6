/** Recognises options that are only a size of their dish, and so add no allergen to it. */

const TITLE =
  /\b(size|portion|diamet|diamèt|diámet|diâmet|taille|format|tama[nñ]|raci[oó]n|porci[oó]n|porç|dose)|grö(ß|ss)e|durchmesser/i;
/** Other words that a title of sizes may have. Any further one may name food. */
const FILLER =
  /^(pizzas?|choose|select|pick|an?|your|the|of|wähle(n)?|deine?|die|elige|el|tu|de|choisissez|choix|la|votre|escolha|o)$/i;
const LENGTH = /\d\s*(cm|in|zoll|["″”])/i;
/** Units, and words for sizes in the languages of the app. */
const WORD = new RegExp(
  `^(${[
    "ø|ca|cm|in|inch(es)?|zoll|k?g|[mcd]?l|oz|pcs?|pieces?|stück|x*[sl]|m",
    "mini|maxi|small|medium|regular|standard|normale?|large|big|extra|family|half|full|whole",
    "kleine?|mittel|gro(ß|ss)e?|familie|halbe?|ganze?|portion|size",
    "peque[nñ][oa]|median[oa]|m[eé]di[oa]|grande?|familiar|individual|meia|dose|ración",
    "petite?|moyen(ne)?|familiale?|demie?",
  ].join("|")})$`,
  "i",
);

/**
 * Tells a size by its name and the title of its group. "Large" under "Fries" is other food, and so
 * is "32 cm with cheese crust".
 */
export const isSize = (title: string, name: string): boolean =>
  name.trim() !== "" &&
  (TITLE.test(title) || LENGTH.test(name)) &&
  (title.match(/\p{L}+/gu) ?? []).every((word) => TITLE.test(word) || FILLER.test(word)) &&
  (name.match(/\p{L}+/gu) ?? []).every((word) => WORD.test(word));
