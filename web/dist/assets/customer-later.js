import { $, AnyOf, Badge, Button, ButtonLink, CallError, Count, DeliveryFee, Doors, Empty, Field, Icon, LANGUAGES, Loaded, NoMatch, OneOf, PICKUP_STEPS, Picture, PlaceSearch, Rating, RestaurantRow, Row, Rows, STEPS as STEPS$1, Sheet, Shown, Skeleton, Stars, Submit, Switch, TEST_CARDS, Times, UNITS, Where, _, a, account, addressOf, ago, amountOf, announce, answer, avoid, avoided, call, changesAt, choose, chooseLanguage, chosen, city, clearFilters, contentOf, count, countAvoided, countChosen, countOf, countdown, cuisineName, date, day, decimalsOf, distance, doorLines, doorOf, drawKey, endedAt, explain, explainProblem, forgetDoors, ground, happeningOf, inCurrency, isCancellable, isCarried, isChecking, isFiltered, isOver, isRefused, language, leaveForGood, leaveNode, linesOf as linesOf$1, list, loadOrders, logOut, me, menuName, menuOf, minutes, minutesLeft, minutesRange, missed, money, needLogin, now, openPlaced, openStream, openUntil, opening, orderAgain, ownOrders, pages, pathOf, pauseFor, paymentOf, placeOrder, preferCard, putLine, putLines, queryAt, reached, readMe, readMenu, readRestaurant, renewed, resetPassword, restaurantName, restaurantOf, savePaidCard, saveWhenPaid, sendCode, setQuantity, shared, small, sourceOf, span, speak as speak$1, stateOf, stepOf, summaryOf, t as t$3, taxRate, testCardsOf, time, timeZone, toast, useContent, useSignal, useText, wantedAt, weekday, whenOf, wish, wishFor, y as y$1, y$1 as y } from "./customer.js";
// src/core/contents.ts
var ALLERGENS = [
	"gluten",
	"crustaceans",
	"eggs",
	"fish",
	"peanuts",
	"soybeans",
	"milk",
	"nuts",
	"celery",
	"mustard",
	"sesame",
	"sulphites",
	"lupin",
	"molluscs"
];
var isStated = (food) => "option_group_ids" in food ? Boolean(food.no_allergens || food.allergens?.length) : Boolean(food.allergens_stated);
var contentsOf = (...parts) => {
	const declared = new Set(parts.flatMap((part) => part.allergens ?? []));
	const named = parts.flatMap((part) => "named_allergens" in part && part.named_allergens || []);
	return {
		declared: [...declared],
		named: [...new Set(named)].filter((one) => !declared.has(one)),
		isStated: parts.length > 0 && parts.every(isStated),
		age: Math.max(0, ...parts.map((part) => part.min_age ?? 0))
	};
};
var foundIn = ({ declared, named }, allergens) => [...declared, ...named].filter((one) => allergens.includes(one));
var isFreeOf = (contents, allergens) => allergens.length === 0 || contents.isStated && foundIn(contents, allergens).length === 0;
// src/core/texts/customer-menu/index.ts
var t$2 = speak$1({
	de: {
		about: "Über das Restaurant",
		minimum: "Mindestbestellwert {amount}",
		no_delivery: "Zurzeit keine Lieferung",
		no_pickup: "Zurzeit keine Abholung",
		take_delivery: "Zu Lieferung wechseln",
		take_pickup: "Zu Abholung wechseln",
		order_for_later: "Für später bestellen",
		hours: "Öffnungszeiten",
		closed: "Geschlossen",
		closed_from_to: "Andere Zeiten: {from} – {to}",
		reviews: "Bewertungen",
		no_reviews: "Noch keine geschriebenen Bewertungen.",
		answer: "Antwort des Restaurants:",
		categories: "Kategorien",
		more_to_eat: "Weitere Gerichte",
		menu_empty: "Diese Speisekarte ist zurzeit leer",
		sold_out: "Ausverkauft",
		not_then: "Zu dieser Zeit nicht verfügbar",
		add_dish: "{dish} hinzufügen",
		add_another: {
			one: "{dish} noch einmal hinzufügen: {count} im Warenkorb",
			other: "{dish} noch einmal hinzufügen: {count} im Warenkorb"
		},
		added: "{dish} wurde zum Warenkorb hinzugefügt",
		vegan: "Vegan",
		vegetarian: "Vegetarisch",
		halal: "Halal",
		kosher: "Koscher",
		gluten_free: "Glutenfrei",
		lactose_free: "Laktosefrei",
		low_sugar: "Wenig Zucker",
		organic: "Bio",
		avoid: "Allergene und Ernährung",
		allergens: "Allergene und Ernährung",
		avoid_chosen: {
			one: "Allergene und Ernährung: eines ausgewählt",
			other: "Allergene und Ernährung: {count} ausgewählt"
		},
		avoid_hint: "Speisekarten blenden aus, was nicht passt. Grundlage sind die Angaben der Restaurants. Fragen Sie bei einer schweren Allergie auch das Restaurant.",
		i_eat: "Ernährung",
		without: "Ohne",
		show_menu: "Speisekarte zeigen",
		dishes_left_out: {
			one: "Ein Gericht passt nicht zu Ihrer Auswahl.",
			other: "{count} Gerichte passen nicht zu Ihrer Auswahl."
		},
		show_all: "Alle zeigen",
		hide_again: "Ausblenden",
		not_stated_left_out: "Dazu zählen Gerichte ohne Angaben zu Allergenen.",
		has_gluten: "Gluten",
		has_crustaceans: "Krebstiere",
		has_eggs: "Eier",
		has_fish: "Fisch",
		has_peanuts: "Erdnüsse",
		has_soybeans: "Soja",
		has_milk: "Milch",
		has_nuts: "Schalenfrüchte",
		has_celery: "Sellerie",
		has_mustard: "Senf",
		has_sesame: "Sesam",
		has_sulphites: "Sulfite",
		has_lupin: "Lupinen",
		has_molluscs: "Weichtiere",
		contains: "Enthält {allergens}.",
		contains_nothing: "Laut Restaurant ohne Allergene.",
		adds_nothing: "Keine zusätzlichen Allergene.",
		not_stated: "Angaben zu Allergenen fehlen.",
		partly_stated: "Weitere Allergene sind möglich.",
		text_names: "Der Text der Karte deutet auf {allergens} hin.",
		risky_options: "Prüfen Sie die Allergene der Optionen.",
		risk_found: "Nicht sicher, wenn Sie {allergens} meiden.",
		risk_not_stated: "Kann enthalten, was Sie meiden. Fragen Sie zuerst das Restaurant.",
		new_since: "{dish} kann jetzt auch {allergens} enthalten.",
		not_stated_now: "Für {dish} fehlen jetzt Angaben zu Allergenen.",
		calories: "{count} kcal.",
		from_age: "Ab {age} Jahren, mit Ausweis.",
		choose_exactly: {
			one: "Wählen Sie eines",
			other: "Wählen Sie {count}"
		},
		choose_range: "Wählen Sie {min} bis {max}",
		none_of_these: "Nichts davon",
		choose_up_to: {
			one: "Eines wählen (optional)",
			other: "Bis zu {count} wählen"
		},
		free_options: {
			one: "Das günstigste ist gratis.",
			other: "Die {count} günstigsten sind gratis."
		},
		note: "Hinweis für die Küche",
		note_example: "Bitte ohne Zwiebeln",
		if_unavailable: "Falls dieses Gericht ausverkauft ist",
		if_remove: "Aus der Bestellung entfernen",
		if_substitute: "Restaurant schlägt Ersatz vor",
		if_cancel: "Ganze Bestellung stornieren",
		add_for: "Hinzufügen · {price}",
		add_anyway: "Trotzdem hinzufügen · {price}",
		change_for: "Ändern · {price}",
		basket: "Warenkorb",
		basket_empty: "Ihr Warenkorb ist leer. Wählen Sie ein Gericht.",
		gone: "Nicht mehr auf der Karte",
		lacking: "Noch {amount} bis zum Mindestbestellwert",
		to_pay: "Zur Kasse · {amount}",
		view_basket: "Warenkorb ansehen",
		restaurants: "Restaurants",
		dishes: "Gerichte",
		more_dishes: {
			one: "und ein weiteres Gericht",
			other: "und {count} weitere Gerichte"
		},
		similar_dishes: "Ähnliche Gerichte",
		left_out: "Kein genauer Treffer. Ergebnisse ohne: {words}",
		nothing_found: "Keine Ergebnisse für „{words}“",
		nothing_found_hint: "Suchen Sie nach etwas anderem, zum Beispiel einem Gericht oder einer Küche.",
		only_open: "Jetzt geöffnet",
		only_offers: "Mit Angebot ({count})",
		price_limit: "Höchstpreis eines Gerichts, in {currency}",
		sort: "Sortieren nach",
		sort_distance: "Entfernung",
		sort_rating: "Bewertung",
		sort_delivery_fee: "Liefergebühr",
		diet_hint: "Nach Angabe der Restaurants.",
		show_results: "Ergebnisse anzeigen",
		more_results: "Weitere Ergebnisse",
		did_you_mean: "Meinten Sie {words}?",
		understood: "Ergebnisse für: {words}",
		only_cuisine: "Kein genauer Treffer. Ergebnisse für die Küche: {cuisine}",
		elsewhere: "Gefunden, aber gerade ohne Lieferung an diese Adresse: {names}",
		sort_match: "Relevanz",
		sort_minutes: "Am schnellsten",
		sort_minimum: "Mindestbestellwert",
		any: "Egal",
		within: "Dauer, höchstens",
		least_stars: "Bewertung, mindestens",
		price_level: "Preise",
		level_1: "Günstig",
		level_2: "Mittel",
		level_3: "Gehoben",
		level_4: "Am höchsten",
		without_hint: "Findet nur Gerichte mit Angaben zu Allergenen. Gilt auch für Speisekarten und bleibt, bis Sie es abwählen."
	},
	en: {
		about: "About the restaurant",
		minimum: "Minimum order {amount}",
		no_delivery: "No delivery at the moment",
		no_pickup: "No pickup at the moment",
		take_delivery: "Switch to delivery",
		take_pickup: "Switch to pickup",
		order_for_later: "Order for later",
		hours: "Opening hours",
		closed: "Closed",
		closed_from_to: "Other hours: {from} – {to}",
		reviews: "Reviews",
		no_reviews: "No written reviews yet.",
		answer: "Reply from the restaurant:",
		categories: "Categories",
		more_to_eat: "More dishes",
		menu_empty: "This menu is empty at the moment",
		sold_out: "Sold out",
		not_then: "Not available at this time",
		add_dish: "Add {dish}",
		add_another: {
			one: "Add another {dish}: {count} is in your basket",
			other: "Add another {dish}: {count} are in your basket"
		},
		added: "{dish} was added to your basket",
		vegan: "Vegan",
		vegetarian: "Vegetarian",
		halal: "Halal",
		kosher: "Kosher",
		gluten_free: "Gluten-free",
		lactose_free: "Lactose-free",
		low_sugar: "Low in sugar",
		organic: "Organic",
		avoid: "Allergens and diets",
		allergens: "Allergens and diets",
		avoid_chosen: {
			one: "Allergens and diets: one selected",
			other: "Allergens and diets: {count} selected"
		},
		avoid_hint: "Menus hide dishes that do not match, based on what restaurants tell us. If you have a severe allergy, ask the restaurant too.",
		i_eat: "Diet",
		without: "Without",
		show_menu: "Show the menu",
		dishes_left_out: {
			one: "One dish does not match your choice.",
			other: "{count} dishes do not match your choice."
		},
		show_all: "Show all",
		hide_again: "Hide",
		not_stated_left_out: "This includes dishes whose allergens are not stated.",
		has_gluten: "gluten",
		has_crustaceans: "crustaceans",
		has_eggs: "eggs",
		has_fish: "fish",
		has_peanuts: "peanuts",
		has_soybeans: "soya",
		has_milk: "milk",
		has_nuts: "nuts",
		has_celery: "celery",
		has_mustard: "mustard",
		has_sesame: "sesame",
		has_sulphites: "sulphites",
		has_lupin: "lupin",
		has_molluscs: "molluscs",
		contains: "Contains {allergens}.",
		contains_nothing: "No allergens, says the restaurant.",
		adds_nothing: "Adds no allergens.",
		not_stated: "Allergens not stated.",
		partly_stated: "There may be other allergens.",
		text_names: "The menu text suggests {allergens}.",
		risky_options: "Check the allergens of the options.",
		risk_found: "Not safe if you avoid {allergens}.",
		risk_not_stated: "May contain what you avoid. Ask the restaurant first.",
		new_since: "{dish} may now also contain {allergens}.",
		not_stated_now: "The allergens of {dish} are not stated now.",
		calories: "{count} kcal.",
		from_age: "Ages {age} and over, with ID.",
		choose_exactly: {
			one: "Choose one",
			other: "Choose {count}"
		},
		choose_range: "Choose {min} to {max}",
		none_of_these: "None of these",
		choose_up_to: {
			one: "Choose one (optional)",
			other: "Choose up to {count}"
		},
		free_options: {
			one: "The cheapest one is free.",
			other: "The {count} cheapest ones are free."
		},
		note: "Note for the kitchen",
		note_example: "No onions, please",
		if_unavailable: "If this dish is sold out",
		if_remove: "Remove it from the order",
		if_substitute: "Let the restaurant suggest a replacement",
		if_cancel: "Cancel the whole order",
		add_for: "Add · {price}",
		add_anyway: "Add anyway · {price}",
		change_for: "Update · {price}",
		basket: "Basket",
		basket_empty: "Your basket is empty. Choose a dish to start.",
		gone: "No longer on the menu",
		lacking: "{amount} to the minimum order",
		to_pay: "Checkout · {amount}",
		view_basket: "View basket",
		restaurants: "Restaurants",
		dishes: "Dishes",
		more_dishes: {
			one: "and one more dish",
			other: "and {count} more dishes"
		},
		similar_dishes: "Similar dishes",
		left_out: "No exact match. Results without: {words}",
		nothing_found: "No results for “{words}”",
		nothing_found_hint: "Search for something else, for example a dish or a cuisine.",
		only_open: "Open now",
		only_offers: "With an offer ({count})",
		price_limit: "Highest price of a dish, in {currency}",
		sort: "Sort by",
		sort_distance: "Distance",
		sort_rating: "Rating",
		sort_delivery_fee: "Delivery fee",
		diet_hint: "According to the restaurants.",
		show_results: "Show results",
		more_results: "More results",
		did_you_mean: "Did you mean {words}?",
		understood: "Results for: {words}",
		only_cuisine: "No exact match. Results for the cuisine: {cuisine}",
		elsewhere: "Found, but no delivery to you now: {names}",
		sort_match: "Best match",
		sort_minutes: "Fastest",
		sort_minimum: "Minimum order",
		any: "Any",
		within: "Time, at most",
		least_stars: "Rating, at least",
		price_level: "Prices",
		level_1: "Low",
		level_2: "Medium",
		level_3: "High",
		level_4: "Highest",
		without_hint: "Finds only dishes whose allergens are stated. Also applies to menus, and stays until you deselect it."
	},
	es: {
		about: "Sobre el restaurante",
		minimum: "Pedido mínimo {amount}",
		no_delivery: "Sin entrega en este momento",
		no_pickup: "Sin recogida en este momento",
		take_delivery: "Cambiar a entrega",
		take_pickup: "Cambiar a recogida",
		order_for_later: "Pedir para más tarde",
		hours: "Horario",
		closed: "Cerrado",
		closed_from_to: "Otro horario: {from} – {to}",
		reviews: "Opiniones",
		no_reviews: "Todavía no hay opiniones escritas.",
		answer: "Respuesta del restaurante:",
		categories: "Categorías",
		more_to_eat: "Más platos",
		menu_empty: "Esta carta está vacía por ahora",
		sold_out: "Agotado",
		not_then: "No disponible a esta hora",
		add_dish: "Añadir {dish}",
		add_another: {
			one: "Añadir otro {dish}: {count} en su cesta",
			other: "Añadir otro {dish}: {count} en su cesta"
		},
		added: "{dish} se ha añadido a su cesta",
		vegan: "Vegano",
		vegetarian: "Vegetariano",
		halal: "Halal",
		kosher: "Kosher",
		gluten_free: "Sin gluten",
		lactose_free: "Sin lactosa",
		low_sugar: "Bajo en azúcar",
		organic: "Ecológico",
		avoid: "Alérgenos y dietas",
		allergens: "Alérgenos y dietas",
		avoid_chosen: {
			one: "Alérgenos y dietas: uno seleccionado",
			other: "Alérgenos y dietas: {count} seleccionados"
		},
		avoid_hint: "Las cartas ocultan los platos que no coinciden, según lo que indican los restaurantes. Si su alergia es grave, pregunte también al restaurante.",
		i_eat: "Dieta",
		without: "Sin",
		show_menu: "Ver la carta",
		dishes_left_out: {
			one: "Un plato no coincide con su selección.",
			other: "{count} platos no coinciden con su selección."
		},
		show_all: "Mostrar todo",
		hide_again: "Ocultar",
		not_stated_left_out: "Se incluyen los platos sin información sobre alérgenos.",
		has_gluten: "gluten",
		has_crustaceans: "crustáceos",
		has_eggs: "huevo",
		has_fish: "pescado",
		has_peanuts: "cacahuetes",
		has_soybeans: "soja",
		has_milk: "leche",
		has_nuts: "frutos de cáscara",
		has_celery: "apio",
		has_mustard: "mostaza",
		has_sesame: "sésamo",
		has_sulphites: "sulfitos",
		has_lupin: "altramuces",
		has_molluscs: "moluscos",
		contains: "Contiene {allergens}.",
		contains_nothing: "Sin alérgenos, según el restaurante.",
		adds_nothing: "No añade alérgenos.",
		not_stated: "Falta la información sobre alérgenos.",
		partly_stated: "Puede haber otros alérgenos.",
		text_names: "El texto de la carta sugiere {allergens}.",
		risky_options: "Revise los alérgenos de las opciones.",
		risk_found: "No es seguro si evita {allergens}.",
		risk_not_stated: "Puede contener lo que usted evita. Pregunte antes al restaurante.",
		new_since: "{dish} ahora también puede contener {allergens}.",
		not_stated_now: "Ahora falta la información sobre alérgenos de {dish}.",
		calories: "{count} kcal.",
		from_age: "A partir de {age} años, con documento.",
		choose_exactly: {
			one: "Elija una opción",
			other: "Elija {count}"
		},
		choose_range: "Elija de {min} a {max}",
		none_of_these: "Ninguna opción",
		choose_up_to: {
			one: "Elija una (opcional)",
			other: "Elija hasta {count}"
		},
		free_options: {
			one: "La más barata es gratis.",
			other: "Las {count} más baratas son gratis."
		},
		note: "Nota para la cocina",
		note_example: "Sin cebolla, por favor",
		if_unavailable: "Si este plato está agotado",
		if_remove: "Quitarlo del pedido",
		if_substitute: "Que el restaurante proponga otro",
		if_cancel: "Cancelar todo el pedido",
		add_for: "Añadir · {price}",
		add_anyway: "Añadir igualmente · {price}",
		change_for: "Cambiar · {price}",
		basket: "Cesta",
		basket_empty: "Su cesta está vacía. Elija un plato.",
		gone: "Ya no está en la carta",
		lacking: "Faltan {amount} para el pedido mínimo",
		to_pay: "Tramitar pedido · {amount}",
		view_basket: "Ver cesta",
		restaurants: "Restaurantes",
		dishes: "Platos",
		more_dishes: {
			one: "y un plato más",
			other: "y {count} platos más"
		},
		similar_dishes: "Platos parecidos",
		left_out: "Sin coincidencias exactas. Resultados sin: {words}",
		nothing_found: "No hay resultados para «{words}»",
		nothing_found_hint: "Busque otra cosa, por ejemplo un plato o un tipo de cocina.",
		only_open: "Abiertos ahora",
		only_offers: "Con oferta ({count})",
		price_limit: "Precio máximo de un plato, en {currency}",
		sort: "Ordenar por",
		sort_distance: "Distancia",
		sort_rating: "Valoración",
		sort_delivery_fee: "Gastos de entrega",
		diet_hint: "Según indican los restaurantes.",
		show_results: "Ver resultados",
		more_results: "Más resultados",
		did_you_mean: "¿Quería decir {words}?",
		understood: "Resultados de: {words}",
		only_cuisine: "Sin coincidencias exactas. Resultados de la cocina: {cuisine}",
		elsewhere: "Encontrado, pero ahora sin entrega en esta dirección: {names}",
		sort_match: "Relevancia",
		sort_minutes: "Más rápido",
		sort_minimum: "Pedido mínimo",
		any: "Cualquiera",
		within: "Tiempo máximo",
		least_stars: "Valoración mínima",
		price_level: "Precios",
		level_1: "Bajos",
		level_2: "Medios",
		level_3: "Altos",
		level_4: "Los más altos",
		without_hint: "Solo busca platos con información sobre alérgenos. Vale también para las cartas y se mantiene hasta que lo desmarque."
	},
	fr: {
		about: "À propos du restaurant",
		minimum: "Minimum de commande {amount}",
		no_delivery: "Pas de livraison en ce moment",
		no_pickup: "Pas de retrait en ce moment",
		take_delivery: "Passer à la livraison",
		take_pickup: "Passer au retrait",
		order_for_later: "Commander pour plus tard",
		hours: "Horaires",
		closed: "Fermé",
		closed_from_to: "Horaires modifiés : {from} – {to}",
		reviews: "Avis",
		no_reviews: "Pas encore d’avis écrits.",
		answer: "Réponse du restaurant :",
		categories: "Catégories",
		more_to_eat: "Autres plats",
		menu_empty: "Cette carte est vide pour le moment",
		sold_out: "Épuisé",
		not_then: "Indisponible à cette heure",
		add_dish: "Ajouter {dish}",
		add_another: {
			one: "Ajouter un autre {dish} : {count} dans votre panier",
			other: "Ajouter un autre {dish} : {count} dans votre panier"
		},
		added: "{dish} a été ajouté à votre panier",
		vegan: "Végan",
		vegetarian: "Végétarien",
		halal: "Halal",
		kosher: "Casher",
		gluten_free: "Sans gluten",
		lactose_free: "Sans lactose",
		low_sugar: "Peu sucré",
		organic: "Bio",
		avoid: "Allergènes et régimes",
		allergens: "Allergènes et régimes",
		avoid_chosen: {
			one: "Allergènes et régimes : un sélectionné",
			other: "Allergènes et régimes : {count} sélectionnés"
		},
		avoid_hint: "Les cartes masquent ce qui ne convient pas, selon les indications des restaurants. En cas d’allergie grave, demandez aussi au restaurant.",
		i_eat: "Régime",
		without: "Sans",
		show_menu: "Voir la carte",
		dishes_left_out: {
			one: "Un plat ne correspond pas à vos choix.",
			other: "{count} plats ne correspondent pas à vos choix."
		},
		show_all: "Tout afficher",
		hide_again: "Masquer",
		not_stated_left_out: "Y compris les plats dont les allergènes ne sont pas renseignés.",
		has_gluten: "gluten",
		has_crustaceans: "crustacés",
		has_eggs: "œufs",
		has_fish: "poisson",
		has_peanuts: "arachides",
		has_soybeans: "soja",
		has_milk: "lait",
		has_nuts: "fruits à coque",
		has_celery: "céleri",
		has_mustard: "moutarde",
		has_sesame: "sésame",
		has_sulphites: "sulfites",
		has_lupin: "lupin",
		has_molluscs: "mollusques",
		contains: "Contient : {allergens}.",
		contains_nothing: "Sans allergènes, selon le restaurant.",
		adds_nothing: "N’ajoute aucun allergène.",
		not_stated: "Allergènes non renseignés.",
		partly_stated: "D’autres allergènes sont possibles.",
		text_names: "Le texte de la carte évoque : {allergens}.",
		risky_options: "Vérifiez les allergènes des options.",
		risk_found: "Déconseillé si vous évitez : {allergens}.",
		risk_not_stated: "Peut contenir ce que vous évitez. Demandez d’abord au restaurant.",
		new_since: "{dish} peut désormais aussi contenir : {allergens}.",
		not_stated_now: "Les allergènes de {dish} ne sont pas renseignés actuellement.",
		calories: "{count} kcal.",
		from_age: "Dès {age} ans, avec pièce d’identité.",
		choose_exactly: {
			one: "Choisissez une option",
			other: "Choisissez-en {count}"
		},
		choose_range: "Choisissez-en de {min} à {max}",
		none_of_these: "Aucune option",
		choose_up_to: {
			one: "Choisissez une option (facultatif)",
			other: "Choisissez-en jusqu’à {count}"
		},
		free_options: {
			one: "La moins chère est offerte.",
			other: "Les {count} moins chères sont offertes."
		},
		note: "Mot pour la cuisine",
		note_example: "Sans oignons, s’il vous plaît",
		if_unavailable: "Si ce plat est épuisé",
		if_remove: "Le retirer de la commande",
		if_substitute: "Laisser le restaurant proposer un autre plat",
		if_cancel: "Annuler toute la commande",
		add_for: "Ajouter · {price}",
		add_anyway: "Ajouter quand même · {price}",
		change_for: "Modifier · {price}",
		basket: "Panier",
		basket_empty: "Votre panier est vide. Choisissez un plat.",
		gone: "N’est plus à la carte",
		lacking: "Encore {amount} pour le minimum de commande",
		to_pay: "Commander · {amount}",
		view_basket: "Voir le panier",
		restaurants: "Restaurants",
		dishes: "Plats",
		more_dishes: {
			one: "et un autre plat",
			other: "et {count} autres plats"
		},
		similar_dishes: "Plats similaires",
		left_out: "Aucun résultat exact. Résultats sans : {words}",
		nothing_found: "Aucun résultat pour « {words} »",
		nothing_found_hint: "Cherchez autre chose, par exemple un plat ou une cuisine.",
		only_open: "Ouverts maintenant",
		only_offers: "Avec une offre ({count})",
		price_limit: "Prix maximum d’un plat, en {currency}",
		sort: "Trier par",
		sort_distance: "Distance",
		sort_rating: "Note",
		sort_delivery_fee: "Frais de livraison",
		diet_hint: "Selon les restaurants.",
		show_results: "Voir les résultats",
		more_results: "Plus de résultats",
		did_you_mean: "Vouliez-vous dire {words} ?",
		understood: "Résultats pour : {words}",
		only_cuisine: "Aucun résultat exact. Résultats pour la cuisine : {cuisine}",
		elsewhere: "Trouvé, mais sans livraison à cette adresse pour le moment : {names}",
		sort_match: "Pertinence",
		sort_minutes: "Le plus rapide",
		sort_minimum: "Minimum de commande",
		any: "Peu importe",
		within: "Délai maximum",
		least_stars: "Note minimum",
		price_level: "Prix",
		level_1: "Bas",
		level_2: "Moyens",
		level_3: "Élevés",
		level_4: "Les plus élevés",
		without_hint: "Ne trouve que les plats dont les allergènes sont renseignés. Vaut aussi pour les cartes, jusqu’à ce que vous le décochiez."
	},
	pt: {
		about: "Sobre o restaurante",
		minimum: "Pedido mínimo {amount}",
		no_delivery: "Sem entregas de momento",
		no_pickup: "Sem recolha de momento",
		take_delivery: "Mudar para entrega",
		take_pickup: "Mudar para recolha",
		order_for_later: "Pedir para mais tarde",
		hours: "Horário",
		closed: "Fechado",
		closed_from_to: "Outro horário: {from} – {to}",
		reviews: "Avaliações",
		no_reviews: "Ainda não há avaliações escritas.",
		answer: "Resposta do restaurante:",
		categories: "Categorias",
		more_to_eat: "Mais pratos",
		menu_empty: "Esta ementa está vazia de momento",
		sold_out: "Esgotado",
		not_then: "Indisponível a esta hora",
		add_dish: "Adicionar {dish}",
		add_another: {
			one: "Adicionar outro {dish}: {count} no carrinho",
			other: "Adicionar outro {dish}: {count} no carrinho"
		},
		added: "{dish} foi adicionado ao carrinho",
		vegan: "Vegano",
		vegetarian: "Vegetariano",
		halal: "Halal",
		kosher: "Kosher",
		gluten_free: "Sem glúten",
		lactose_free: "Sem lactose",
		low_sugar: "Baixo teor de açúcar",
		organic: "Biológico",
		avoid: "Alergénios e dietas",
		allergens: "Alergénios e dietas",
		avoid_chosen: {
			one: "Alergénios e dietas: um selecionado",
			other: "Alergénios e dietas: {count} selecionados"
		},
		avoid_hint: "As ementas ocultam os pratos que não correspondem, segundo o que os restaurantes indicam. Se a alergia for grave, pergunte também ao restaurante.",
		i_eat: "Dieta",
		without: "Sem",
		show_menu: "Ver a ementa",
		dishes_left_out: {
			one: "Um prato não corresponde à sua escolha.",
			other: "{count} pratos não correspondem à sua escolha."
		},
		show_all: "Mostrar tudo",
		hide_again: "Ocultar",
		not_stated_left_out: "Inclui os pratos sem informação sobre alergénios.",
		has_gluten: "glúten",
		has_crustaceans: "crustáceos",
		has_eggs: "ovos",
		has_fish: "peixe",
		has_peanuts: "amendoins",
		has_soybeans: "soja",
		has_milk: "leite",
		has_nuts: "frutos de casca rija",
		has_celery: "aipo",
		has_mustard: "mostarda",
		has_sesame: "sésamo",
		has_sulphites: "sulfitos",
		has_lupin: "tremoço",
		has_molluscs: "moluscos",
		contains: "Contém {allergens}.",
		contains_nothing: "Sem alergénios, segundo o restaurante.",
		adds_nothing: "Não acrescenta alergénios.",
		not_stated: "Falta a informação sobre alergénios.",
		partly_stated: "Pode haver outros alergénios.",
		text_names: "O texto da ementa sugere {allergens}.",
		risky_options: "Verifique os alergénios das opções.",
		risk_found: "Não é seguro se evita {allergens}.",
		risk_not_stated: "Pode conter o que evita. Pergunte primeiro ao restaurante.",
		new_since: "{dish} agora também pode conter {allergens}.",
		not_stated_now: "Agora falta a informação sobre alergénios de {dish}.",
		calories: "{count} kcal.",
		from_age: "A partir dos {age} anos, com identificação.",
		choose_exactly: {
			one: "Escolha uma opção",
			other: "Escolha {count}"
		},
		choose_range: "Escolha de {min} a {max}",
		none_of_these: "Nenhuma opção",
		choose_up_to: {
			one: "Escolha uma (opcional)",
			other: "Escolha até {count}"
		},
		free_options: {
			one: "A mais barata é grátis.",
			other: "As {count} mais baratas são grátis."
		},
		note: "Nota para a cozinha",
		note_example: "Sem cebola, por favor",
		if_unavailable: "Se este prato estiver esgotado",
		if_remove: "Retirar da encomenda",
		if_substitute: "O restaurante propõe outro prato",
		if_cancel: "Cancelar toda a encomenda",
		add_for: "Adicionar · {price}",
		add_anyway: "Adicionar mesmo assim · {price}",
		change_for: "Alterar · {price}",
		basket: "Carrinho",
		basket_empty: "O carrinho está vazio. Escolha um prato.",
		gone: "Já não está na ementa",
		lacking: "Faltam {amount} para o pedido mínimo",
		to_pay: "Finalizar pedido · {amount}",
		view_basket: "Ver carrinho",
		restaurants: "Restaurantes",
		dishes: "Pratos",
		more_dishes: {
			one: "e mais um prato",
			other: "e mais {count} pratos"
		},
		similar_dishes: "Pratos parecidos",
		left_out: "Sem correspondência exata. Resultados sem: {words}",
		nothing_found: "Sem resultados para «{words}»",
		nothing_found_hint: "Procure outra coisa, por exemplo um prato ou um tipo de cozinha.",
		only_open: "Abertos agora",
		only_offers: "Com promoção ({count})",
		price_limit: "Preço máximo de um prato, em {currency}",
		sort: "Ordenar por",
		sort_distance: "Distância",
		sort_rating: "Avaliação",
		sort_delivery_fee: "Taxa de entrega",
		diet_hint: "Segundo os restaurantes.",
		show_results: "Ver resultados",
		more_results: "Mais resultados",
		did_you_mean: "Queria dizer {words}?",
		understood: "Resultados para: {words}",
		only_cuisine: "Sem correspondência exata. Resultados da cozinha: {cuisine}",
		elsewhere: "Encontrado, mas agora sem entrega nesta morada: {names}",
		sort_match: "Relevância",
		sort_minutes: "Mais rápido",
		sort_minimum: "Pedido mínimo",
		any: "Qualquer",
		within: "Tempo máximo",
		least_stars: "Avaliação mínima",
		price_level: "Preços",
		level_1: "Baixos",
		level_2: "Médios",
		level_3: "Altos",
		level_4: "Os mais altos",
		without_hint: "Só encontra pratos com informação sobre alergénios. Vale também para as ementas e mantém-se até o desmarcar."
	}
});
// src/customer/menu/allergens.ts
var DIETS = [
	"vegan",
	"vegetarian",
	"halal",
	"kosher",
	"gluten_free",
	"lactose_free"
];
var allergenWords = (names) => names.map((name) => t$2.find(`has_${name}`) ?? name.replaceAll("_", " "));
// src/customer/find/filter-sheet.tsx
var SORTS = [
	"distance",
	"minutes",
	"rating",
	"delivery_fee",
	"minimum"
];
var LEVELS = [
	"1",
	"2",
	"3",
	"4"
];
var MINUTES = [
	20,
	30,
	45,
	60
];
var STARS = [
	3.5,
	4,
	4.5
];
var ANY = "";
var Limit = ({ label, field, values, textOf }) => a(OneOf, {
	chips: true,
	label,
	value: `${chosen.value[field] ?? ANY}`,
	options: [{
		value: ANY,
		text: t$2("any")
	}, ...values.map((value) => ({
		value: `${value}`,
		text: textOf(value)
	}))],
	onChange: (value) => choose({ [field]: Number(value) || void 0 })
});
var PriceLimit = () => {
	const { currency } = inCurrency(0);
	const { max_price: limit } = chosen.value;
	const typed = useText(limit ? `${limit / 10 ** decimalsOf(currency)}` : "");
	const read = (text) => amountOf(text, currency)?.amount || void 0;
	y(() => {
		if (limit === void 0 && read(typed.peek())) typed.value = "";
	});
	return a(Field, {
		label: t$2("price_limit", { currency }),
		inputMode: "decimal",
		autocomplete: "off",
		value: typed,
		onInput: (text) => choose({ max_price: read(text.replace(/[.,]$/, "")) })
	});
};
var Sort = ({ isSearch }) => {
	const usual = isSearch ? "match" : "distance";
	const sorts = isSearch ? ["match", ...SORTS] : SORTS;
	return a(OneOf, {
		chips: true,
		label: t$2("sort"),
		value: chosen.value.sort ?? usual,
		options: sorts.map((value) => ({
			value,
			text: t$2(`sort_${value}`)
		})),
		onChange: (value) => choose({ sort: value === usual ? void 0 : value })
	});
};
var FilterSheet = ({ isSearch, hasLevels, withOffers, onClose }) => {
	const { open = false, free = false, levels = [], diets = [] } = chosen.value;
	const { offers = false } = chosen.value;
	return a(Sheet, {
		title: t$3("filters"),
		onClose,
		foot: a($, { children: [a(Button, {
			onPress: clearFilters,
			children: t$3("no_filters")
		}), a(Button, {
			kind: "main",
			wide: true,
			onPress: onClose,
			children: t$2("show_results")
		})] }),
		children: a("div", {
			class: "filter-sheet stack",
			children: [
				a(Sort, { isSearch }),
				a("div", { children: [
					a(Switch, {
						label: t$2("only_open"),
						on: open,
						onChange: (on) => choose({ open: on })
					}),
					(free || wish().fulfilment === "delivery") && a(Switch, {
						label: t$3("free_delivery"),
						on: free,
						onChange: (on) => choose({ free: on })
					}),
					(offers || withOffers > 0) && a(Switch, {
						label: t$2("only_offers", { count: withOffers }),
						on: offers,
						onChange: (on) => choose({ offers: on })
					})
				] }),
				a(PriceLimit, {}),
				a(Limit, {
					label: t$2("within"),
					field: "max_minutes",
					values: MINUTES,
					textOf: minutes
				}),
				a(Limit, {
					label: t$2("least_stars"),
					field: "min_rating",
					values: STARS,
					textOf: (stars) => `★ ${count(stars, 1)}`
				}),
				(hasLevels || levels.length > 0) && a(AnyOf, {
					chips: true,
					label: t$2("price_level"),
					values: levels,
					options: LEVELS.map((value) => ({
						value,
						text: t$2(`level_${value}`)
					})),
					onChange: (values) => choose({ levels: values })
				}),
				a(AnyOf, {
					chips: true,
					label: t$2("i_eat"),
					hint: t$2("diet_hint"),
					values: diets,
					options: DIETS.map((value) => ({
						value,
						text: t$2(value)
					})),
					onChange: (values) => choose({ diets: values })
				}),
				a(AnyOf, {
					chips: true,
					label: t$2("without"),
					hint: t$2("without_hint"),
					values: avoided().allergens,
					options: ALLERGENS.map((value) => ({
						value,
						text: t$2(`has_${value}`)
					})),
					onChange: (values) => avoid({ allergens: values })
				})
			]
		})
	});
};
// src/customer/find/found.tsx
var LIMIT$1 = 20;
var MOST_ELSEWHERE = 3;
var Found = ({ words, point }) => {
	const query = {
		q: words,
		...queryAt(point),
		limit: LIMIT$1
	};
	const name = `search/${JSON.stringify(query)}`;
	const next = (cursor) => call("GET /v1/search", { query: {
		...query,
		cursor
	} });
	return a(Shown, {
		name,
		read: () => answer("GET /v1/search", { query }),
		children: (found) => a(Results, {
			words,
			found,
			next
		})
	}, name);
};
var Results = ({ words, found, next }) => {
	const more = useSignal([]);
	const all = [found, ...more.value];
	const restaurants = all.flatMap((page) => page.restaurants);
	const dishes = all.flatMap((page) => page.dishes);
	const cursor = all.at(-1)?.next_cursor;
	const elsewhere = found.understood ? [] : (found.elsewhere ?? []).slice(0, MOST_ELSEWHERE);
	const load = async (from) => {
		more.value = [...more.value, await next(from)];
	};
	return a($, { children: [
		a(Hints, { found }),
		restaurants.length + dishes.length === 0 && a(Nothing, {
			words,
			elsewhere,
			hasWishes: Boolean(found.understood)
		}),
		restaurants.length > 0 && a(Restaurants, {
			title: t$2("restaurants"),
			of: restaurants
		}),
		a(Dishes$1, {
			title: t$2("dishes"),
			of: dishes
		}),
		a(Dishes$1, {
			title: t$2("similar_dishes"),
			of: all.flatMap((page) => page.similar_dishes ?? [])
		}),
		cursor && a(Button, {
			onPress: () => load(cursor),
			children: t$2("more_results")
		})
	] });
};
var Hints = ({ found }) => {
	const { did_you_mean: other, understood, cuisine, left_out: left } = found;
	return a($, { children: [
		other && a("p", { children: t$2.parts("did_you_mean", { words: a("a", {
			href: pages.to("find", {}, { q: other }),
			children: a("bdi", { children: other })
		}) }) }),
		understood && a("p", {
			class: "soft",
			children: t$2("understood", { words: understood })
		}),
		cuisine && a("p", {
			class: "soft",
			children: t$2("only_cuisine", { cuisine: cuisineName(cuisine) })
		}),
		!cuisine && left.length > 0 && a("p", {
			class: "soft",
			children: t$2("left_out", { words: left.join(" ") })
		})
	] });
};
var Nothing = ({ words, elsewhere, hasWishes }) => {
	if (isFiltered() || countChosen() > 0) return a(NoMatch, {});
	if (elsewhere.length > 0 && wish().fulfilment === "delivery") {
		const pickUp = () => wishFor({ fulfilment: "pickup" });
		const action = a(Button, {
			onPress: pickUp,
			children: t$3("pick_up")
		});
		return a(Empty, {
			icon: "map",
			title: t$2("nothing_found", { words }),
			action,
			children: t$2("elsewhere", { names: list(elsewhere.map(({ name }) => name)) })
		});
	}
	const action = a(Button, {
		onPress: () => pages.go(pages.to("find")),
		children: t$2("show_all")
	});
	return a(Empty, {
		icon: "search",
		title: t$2("nothing_found", { words }),
		action,
		children: [
			t$2("nothing_found_hint"),
			" ",
			hasWishes && t$3("only_stated")
		]
	});
};
var Restaurants = ({ title, of }) => a("section", {
	class: "stack",
	children: [a("h2", { children: title }), a("ul", {
		class: "restaurants",
		children: of.map((one) => a(RestaurantRow, { restaurant: one }, one.restaurant_id))
	})]
});
var Dishes$1 = ({ title: heading, of }) => of.length === 0 ? null : a("section", {
	class: "stack",
	children: [a("h2", { children: heading }), a("ul", {
		class: "restaurants",
		children: of.map(({ dish_id, title, price, restaurant, more }) => a(RestaurantRow, {
			restaurant,
			dish: dish_id,
			children: [a("b", {
				class: "found",
				children: [
					a("bdi", { children: title }),
					" · ",
					a("span", {
						class: "number",
						children: money(price)
					})
				]
			}), more > 0 && ` ${t$2("more_dishes", { count: more })}`]
		}, dish_id))
	})]
});
// src/core/texts/customer-me/index.ts
var t$1 = speak$1({
	de: {
		nobody: "Sie sind nicht angemeldet",
		nobody_hint: "Restaurants können Sie auch ohne Konto ansehen. Mit Konto speichern Sie Adressen, Karten und Bestellungen.",
		log_in: "Anmelden",
		log_out: "Abmelden",
		language: "Sprache",
		name: "Ihr Name",
		change_name: "Namen ändern",
		save: "Speichern",
		saved: "Gespeichert",
		delete: "Löschen",
		change: "Bearbeiten",
		orders_of_whom: "Melden Sie sich an, um Ihre Bestellungen zu sehen",
		orders_hint: "Hier finden Sie Ihre Bestellungen und Belege.",
		no_orders: "Noch keine Bestellungen",
		find_something: "Restaurant suchen",
		under_way: "Laufende Bestellungen",
		earlier: "Frühere Bestellungen",
		older_orders: "Ältere Bestellungen",
		order_again: "Noch einmal bestellen",
		order_again_at: "Noch einmal bei {name} bestellen",
		addresses: "Adressen",
		add_address: "Adresse hinzufügen",
		change_address: "Adresse bearbeiten",
		no_addresses: "Noch keine Adressen",
		no_addresses_hint: "Speichern Sie Ihre Privat- oder Arbeitsadresse, um schneller zu bestellen.",
		address_name: "Name der Adresse",
		address_names: "Zum Beispiel „Zuhause“ oder „Arbeit“",
		number_and_floor: "Hausnummer und Etage",
		floor: "Etage, Wohnung oder Firma",
		door_note: "Hinweis für den Kurier",
		cards: "Karten",
		no_cards: "Noch keine Karten",
		no_cards_hint: "Sie können eine Karte beim Bezahlen speichern.",
		used_first: "Standardkarte",
		use_first: "Als Standard festlegen",
		card_hint: "Wir speichern nur Marke und letzte Ziffern. Die ganze Nummer hat nur der Zahlungsdienst.",
		messages: "Benachrichtigungen",
		about_orders: "Neues zu Bestellungen",
		about_orders_hint: "Wenn Ihre Bestellung angenommen, unterwegs oder geändert ist.",
		by_push: "Auf diesem Gerät",
		by_sms: "SMS",
		by_email: "E-Mail",
		about_offers: "Angebote und Rabatte",
		about_offers_hint: "Per E-Mail, nur wenn Sie es einschalten.",
		quiet_hours: "Ruhezeit",
		quiet_hint: "In dieser Zeit erhalten Sie nur dringende Nachrichten.",
		from: "Von",
		to: "Bis",
		logins: "Anmeldung und Sicherheit",
		some_device: "Unbekanntes Gerät",
		this_device: "Dieses Gerät",
		seen: "Zuletzt verwendet {ago}",
		log_out_everywhere: "Auf allen Geräten abmelden",
		password: "Passwort",
		password_hint: "Mit einem Code können Sie sich immer anmelden. Für ein Passwort geben Sie den Code ein, den wir an {contact} senden. Andere Geräte werden dann abgemeldet.",
		send_code: "Code senden",
		code: "Sechsstelliger Code",
		new_password: "Neues Passwort",
		set_password: "Passwort festlegen",
		password_set: "Ihr Passwort ist festgelegt",
		my_data: "Meine Daten",
		export: "Ihre Daten herunterladen",
		export_hint: "Bestellungen, Adressen, Bewertungen, Nachrichten und Anmeldungen in einer Datei.",
		download: "Herunterladen",
		leave: "Mein Konto löschen",
		leave_hint: "Ihre Daten werden endgültig gelöscht.",
		leave_what: "Ihre Adressen, Karten, Bestellungen und Bewertungen werden gelöscht. Das lässt sich nicht rückgängig machen.",
		leave_now: "Endgültig löschen",
		no_password: "Code statt Passwort verwenden",
		password_wrong: "Dieses Passwort ist falsch. Versuchen Sie es noch einmal.",
		code_sent: "Sechsstelliger Code, gesendet an {contact}",
		left: "Ihr Konto ist gelöscht"
	},
	en: {
		nobody: "You are not logged in",
		nobody_hint: "You can look at restaurants without an account. With one, you can save addresses, cards and orders.",
		log_in: "Log in",
		log_out: "Log out",
		language: "Language",
		name: "Your name",
		change_name: "Edit your name",
		save: "Save",
		saved: "Saved",
		delete: "Delete",
		change: "Edit",
		orders_of_whom: "Log in to see your orders",
		orders_hint: "Your orders and receipts appear here.",
		no_orders: "No orders yet",
		find_something: "Find a restaurant",
		under_way: "Current orders",
		earlier: "Past orders",
		older_orders: "Older orders",
		order_again: "Order again",
		order_again_at: "Order again at {name}",
		addresses: "Addresses",
		add_address: "Add an address",
		change_address: "Edit the address",
		no_addresses: "No addresses yet",
		no_addresses_hint: "Save your home or work address to order faster.",
		address_name: "Name of the address",
		address_names: "For example “Home” or “Work”",
		number_and_floor: "House number and floor",
		floor: "Floor, flat or company",
		door_note: "Note for the courier",
		cards: "Cards",
		no_cards: "No cards yet",
		no_cards_hint: "You can save a card when you pay with it.",
		used_first: "Default",
		use_first: "Set as default",
		card_hint: "We store only the brand and the last digits. The payment service keeps the full number.",
		messages: "Notifications",
		about_orders: "Order updates",
		about_orders_hint: "When your order is accepted, on the way or changed.",
		by_push: "On this device",
		by_sms: "Text message",
		by_email: "E-mail",
		about_offers: "Offers and discounts",
		about_offers_hint: "By e-mail, only if you turn this on.",
		quiet_hours: "Quiet hours",
		quiet_hint: "During this time you get only urgent messages.",
		from: "From",
		to: "To",
		logins: "Login and security",
		some_device: "Unknown device",
		this_device: "This device",
		seen: "Last used {ago}",
		log_out_everywhere: "Log out on all devices",
		password: "Password",
		password_hint: "You can always log in with a code. To set a password, enter the code that we send to {contact}. Your other devices are then logged out.",
		send_code: "Send code",
		code: "Six-digit code",
		new_password: "New password",
		set_password: "Set password",
		password_set: "Your password is set",
		my_data: "My data",
		export: "Download your data",
		export_hint: "Orders, addresses, ratings, messages and logins in one file.",
		download: "Download",
		leave: "Delete my account",
		leave_hint: "Your data is permanently deleted.",
		leave_what: "Your addresses, cards, orders and ratings will be deleted. This cannot be undone.",
		leave_now: "Delete permanently",
		no_password: "Use a code instead of a password",
		password_wrong: "This password is wrong. Try again.",
		code_sent: "Six-digit code sent to {contact}",
		left: "Your account is deleted"
	},
	es: {
		nobody: "No ha iniciado sesión",
		nobody_hint: "Puede ver los restaurantes sin cuenta. Con una cuenta guarda sus direcciones, tarjetas y pedidos.",
		log_in: "Entrar",
		log_out: "Cerrar sesión",
		language: "Idioma",
		name: "Su nombre",
		change_name: "Cambiar su nombre",
		save: "Guardar",
		saved: "Guardado",
		delete: "Eliminar",
		change: "Editar",
		orders_of_whom: "Entre para ver sus pedidos",
		orders_hint: "Aquí verá sus pedidos y recibos.",
		no_orders: "Aún no hay pedidos",
		find_something: "Buscar un restaurante",
		under_way: "Pedidos en curso",
		earlier: "Pedidos anteriores",
		older_orders: "Pedidos más antiguos",
		order_again: "Pedir de nuevo",
		order_again_at: "Pedir de nuevo en {name}",
		addresses: "Direcciones",
		add_address: "Añadir una dirección",
		change_address: "Editar la dirección",
		no_addresses: "Aún no hay direcciones",
		no_addresses_hint: "Guarde la dirección de su casa o del trabajo para pedir más rápido.",
		address_name: "Nombre de la dirección",
		address_names: "Por ejemplo, «Casa» o «Trabajo»",
		number_and_floor: "Número y piso",
		floor: "Piso, puerta o empresa",
		door_note: "Nota para el repartidor",
		cards: "Tarjetas",
		no_cards: "Aún no hay tarjetas",
		no_cards_hint: "Puede guardar una tarjeta al pagar con ella.",
		used_first: "Predeterminada",
		use_first: "Usar como predeterminada",
		card_hint: "Solo guardamos la marca y las últimas cifras. El número completo lo tiene el servicio de pago.",
		messages: "Notificaciones",
		about_orders: "Estado de los pedidos",
		about_orders_hint: "Cuando su pedido se acepta, está en camino o cambia.",
		by_push: "En este dispositivo",
		by_sms: "SMS",
		by_email: "Correo electrónico",
		about_offers: "Ofertas y descuentos",
		about_offers_hint: "Por correo, solo si lo activa.",
		quiet_hours: "Horas de silencio",
		quiet_hint: "En ese horario solo recibe mensajes urgentes.",
		from: "Desde",
		to: "Hasta",
		logins: "Acceso y seguridad",
		some_device: "Dispositivo desconocido",
		this_device: "Este dispositivo",
		seen: "Último uso {ago}",
		log_out_everywhere: "Cerrar sesión en todos los dispositivos",
		password: "Contraseña",
		password_hint: "Siempre puede entrar con un código. Para poner una contraseña, escriba el código que enviamos a {contact}. Después se cierran las demás sesiones.",
		send_code: "Enviar código",
		code: "Código de seis cifras",
		new_password: "Nueva contraseña",
		set_password: "Guardar contraseña",
		password_set: "Su contraseña está guardada",
		my_data: "Mis datos",
		export: "Descargar sus datos",
		export_hint: "Pedidos, direcciones, opiniones, mensajes y sesiones en un archivo.",
		download: "Descargar",
		leave: "Eliminar mi cuenta",
		leave_hint: "Sus datos se eliminan de forma definitiva.",
		leave_what: "Se eliminarán sus direcciones, tarjetas, pedidos y opiniones. Esta acción no se puede deshacer.",
		leave_now: "Eliminar definitivamente",
		no_password: "Usar un código en lugar de contraseña",
		password_wrong: "Esta contraseña no es correcta. Inténtelo de nuevo.",
		code_sent: "Código de seis cifras enviado a {contact}",
		left: "Su cuenta se ha eliminado"
	},
	fr: {
		nobody: "Vous n’êtes pas connecté",
		nobody_hint: "Vous pouvez voir les restaurants sans compte. Avec un compte, vous enregistrez adresses, cartes et commandes.",
		log_in: "Se connecter",
		log_out: "Se déconnecter",
		language: "Langue",
		name: "Votre nom",
		change_name: "Modifier votre nom",
		save: "Enregistrer",
		saved: "Enregistré",
		delete: "Supprimer",
		change: "Modifier",
		orders_of_whom: "Connectez-vous pour voir vos commandes",
		orders_hint: "Vos commandes et vos reçus apparaissent ici.",
		no_orders: "Pas encore de commandes",
		find_something: "Trouver un restaurant",
		under_way: "Commandes en cours",
		earlier: "Commandes passées",
		older_orders: "Commandes plus anciennes",
		order_again: "Recommander",
		order_again_at: "Recommander chez {name}",
		addresses: "Adresses",
		add_address: "Ajouter une adresse",
		change_address: "Modifier l’adresse",
		no_addresses: "Pas encore d’adresses",
		no_addresses_hint: "Enregistrez l’adresse de votre domicile ou de votre travail pour commander plus vite.",
		address_name: "Nom de l’adresse",
		address_names: "Par exemple « Maison » ou « Travail »",
		number_and_floor: "Numéro et étage",
		floor: "Étage, appartement ou société",
		door_note: "Mot pour le livreur",
		cards: "Cartes",
		no_cards: "Pas encore de cartes",
		no_cards_hint: "Vous pouvez enregistrer une carte au moment de payer.",
		used_first: "Par défaut",
		use_first: "Définir par défaut",
		card_hint: "Nous n’enregistrons que la marque et les derniers chiffres. Le numéro complet reste au service de paiement.",
		messages: "Notifications",
		about_orders: "Suivi des commandes",
		about_orders_hint: "Quand votre commande est acceptée, en route ou modifiée.",
		by_push: "Sur cet appareil",
		by_sms: "SMS",
		by_email: "E-mail",
		about_offers: "Offres et réductions",
		about_offers_hint: "Par e-mail, seulement si vous l’activez.",
		quiet_hours: "Heures calmes",
		quiet_hint: "Pendant ces heures, vous ne recevez que les messages urgents.",
		from: "De",
		to: "À",
		logins: "Connexion et sécurité",
		some_device: "Appareil inconnu",
		this_device: "Cet appareil",
		seen: "Dernière utilisation {ago}",
		log_out_everywhere: "Se déconnecter de tous les appareils",
		password: "Mot de passe",
		password_hint: "Vous pouvez toujours vous connecter avec un code. Pour définir un mot de passe, saisissez le code envoyé à {contact}. Vos autres appareils sont ensuite déconnectés.",
		send_code: "Envoyer un code",
		code: "Code à six chiffres",
		new_password: "Nouveau mot de passe",
		set_password: "Définir le mot de passe",
		password_set: "Votre mot de passe est défini",
		my_data: "Mes données",
		export: "Télécharger vos données",
		export_hint: "Commandes, adresses, avis, messages et connexions dans un fichier.",
		download: "Télécharger",
		leave: "Supprimer mon compte",
		leave_hint: "Vos données sont supprimées définitivement.",
		leave_what: "Vos adresses, cartes, commandes et avis seront supprimés. Cette action est irréversible.",
		leave_now: "Supprimer définitivement",
		no_password: "Utiliser un code au lieu du mot de passe",
		password_wrong: "Ce mot de passe est incorrect. Réessayez.",
		code_sent: "Code à six chiffres envoyé à {contact}",
		left: "Votre compte est supprimé"
	},
	pt: {
		nobody: "Não tem sessão iniciada",
		nobody_hint: "Pode ver os restaurantes sem conta. Com uma conta guarda moradas, cartões e encomendas.",
		log_in: "Entrar",
		log_out: "Terminar sessão",
		language: "Idioma",
		name: "O seu nome",
		change_name: "Alterar o nome",
		save: "Guardar",
		saved: "Guardado",
		delete: "Eliminar",
		change: "Editar",
		orders_of_whom: "Entre para ver as suas encomendas",
		orders_hint: "Aqui aparecem as suas encomendas e recibos.",
		no_orders: "Ainda sem encomendas",
		find_something: "Procurar um restaurante",
		under_way: "Encomendas em curso",
		earlier: "Encomendas anteriores",
		older_orders: "Encomendas mais antigas",
		order_again: "Pedir de novo",
		order_again_at: "Pedir de novo em {name}",
		addresses: "Moradas",
		add_address: "Adicionar morada",
		change_address: "Editar a morada",
		no_addresses: "Ainda sem moradas",
		no_addresses_hint: "Guarde a morada de casa ou do trabalho para encomendar mais depressa.",
		address_name: "Nome da morada",
		address_names: "Por exemplo, «Casa» ou «Trabalho»",
		number_and_floor: "Número e andar",
		floor: "Andar, porta ou empresa",
		door_note: "Nota para o estafeta",
		cards: "Cartões",
		no_cards: "Ainda sem cartões",
		no_cards_hint: "Pode guardar um cartão quando pagar com ele.",
		used_first: "Predefinido",
		use_first: "Predefinir",
		card_hint: "Só guardamos a marca e os últimos algarismos. O número completo fica no serviço de pagamento.",
		messages: "Notificações",
		about_orders: "Estado das encomendas",
		about_orders_hint: "Quando a encomenda é aceite, vai a caminho ou muda.",
		by_push: "Neste dispositivo",
		by_sms: "SMS",
		by_email: "E-mail",
		about_offers: "Ofertas e descontos",
		about_offers_hint: "Por e-mail, só se ativar.",
		quiet_hours: "Horas de silêncio",
		quiet_hint: "Neste horário só recebe mensagens urgentes.",
		from: "Das",
		to: "Às",
		logins: "Acesso e segurança",
		some_device: "Dispositivo desconhecido",
		this_device: "Este dispositivo",
		seen: "Última utilização {ago}",
		log_out_everywhere: "Terminar sessão em todos os dispositivos",
		password: "Palavra-passe",
		password_hint: "Pode sempre entrar com um código. Para definir uma palavra-passe, escreva o código que enviamos para {contact}. As outras sessões terminam depois.",
		send_code: "Enviar código",
		code: "Código de seis algarismos",
		new_password: "Nova palavra-passe",
		set_password: "Definir palavra-passe",
		password_set: "A palavra-passe está definida",
		my_data: "Os meus dados",
		export: "Descarregar os seus dados",
		export_hint: "Encomendas, moradas, avaliações, mensagens e sessões num ficheiro.",
		download: "Descarregar",
		leave: "Eliminar a minha conta",
		leave_hint: "Os seus dados são eliminados definitivamente.",
		leave_what: "As suas moradas, cartões, encomendas e avaliações serão eliminados. Esta ação não pode ser anulada.",
		leave_now: "Eliminar definitivamente",
		no_password: "Usar um código em vez da palavra-passe",
		password_wrong: "Esta palavra-passe está errada. Tente de novo.",
		code_sent: "Código de seis algarismos enviado para {contact}",
		left: "A sua conta foi eliminada"
	}
});
// src/customer/me/addresses.tsx
var NAME$3 = "addresses";
var read$1 = () => answer("GET /v1/me/addresses");
var load$1 = () => contentOf(NAME$3).refresh(read$1);
var AddressesPage = () => {
	const open = useSignal();
	const close = () => {
		open.value = void 0;
	};
	const add = a(Button, {
		kind: "main",
		icon: "add",
		onPress: () => {
			open.value = "new";
		},
		children: t$1("add_address")
	});
	return a("div", {
		class: "column stack",
		children: [a(Shown, {
			name: NAME$3,
			read: read$1,
			children: ({ addresses }) => addresses.length === 0 ? a(Empty, {
				icon: "home",
				title: t$1("no_addresses"),
				action: add,
				children: t$1("no_addresses_hint")
			}) : a($, { children: [a(Rows, { children: addresses.map(doorOf).map((door) => a(Row, {
				picture: a(Icon, { name: "home" }),
				title: a("bdi", { children: door.label ?? door.street }),
				detail: a("bdi", { children: door.label ? door.street : door.note }),
				onPress: () => {
					open.value = door;
				}
			}, door.address_id)) }), add] })
		}), open.value && a(Edit, {
			door: open.value === "new" ? void 0 : open.value,
			onClose: close
		})]
	});
};
var Place = ({ of, unit }) => {
	const choose = (door) => {
		of.value = door;
		unit.value = door?.unit ?? "";
	};
	if (!of.value) return a(PlaceSearch, { onChoose: choose });
	return a("div", {
		class: "side",
		children: [a("p", {
			class: "grow",
			children: [
				a(Icon, { name: "place" }),
				" ",
				a("bdi", {
					class: "strong",
					children: of.value.street
				})
			]
		}), a(Button, {
			kind: "quiet",
			onPress: () => choose(void 0),
			children: t$1("change")
		})]
	});
};
var Edit = ({ door, onClose }) => {
	const place = useSignal(door);
	const label = useText(door?.label ?? "");
	const unit = useText();
	const note = useText(door?.note ?? "");
	const problem = useSignal();
	const { value } = place;
	const id = door?.address_id;
	const isWhole = value && !(value.lacksNumber && !unit.value.trim());
	const save = async () => {
		if (!value) return;
		const body = {
			label: label.value.trim() || void 0,
			lines: doorLines({
				...value,
				unit: unit.value
			}),
			point: value.point,
			door_note: note.value.trim() || void 0
		};
		await finish(id ? call("PUT /v1/me/addresses/{id}", {
			path: { id },
			body
		}) : call("POST /v1/me/addresses", { body }));
	};
	const finish = async (done) => {
		try {
			await done;
			await load$1();
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a(Sheet, {
		title: door ? t$1("change_address") : t$1("add_address"),
		onClose,
		foot: a($, { children: [id && a(Button, {
			kind: "bad",
			onPress: () => finish(call("DELETE /v1/me/addresses/{id}", { path: { id } })),
			children: t$1("delete")
		}), a(Button, {
			kind: "main",
			wide: true,
			disabled: !isWhole,
			onPress: save,
			children: t$1("save")
		})] }),
		children: [
			a(Place, {
				of: place,
				unit
			}),
			value && !value.address_id && a(Field, {
				label: value.lacksNumber ? t$1("number_and_floor") : t$1("floor"),
				optional: !value.lacksNumber,
				value: unit
			}),
			a(Field, {
				label: t$1("address_name"),
				optional: true,
				placeholder: t$1("address_names"),
				value: label
			}),
			a(Field, {
				label: t$1("door_note"),
				optional: true,
				value: note,
				maxLength: 300
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			})
		]
	});
};
// src/core/texts/customer-order/index.ts
var t = speak$1({
	de: {
		basket: "Ihre Bestellung",
		basket_empty: "Ihr Warenkorb ist leer",
		to_menu: "Zur Speisekarte von {name}",
		add_more: "Weitere Gerichte",
		sold_out: "Das ist ausverkauft.",
		option_sold_out: "Eine Ihrer Optionen ist ausverkauft. Wählen Sie eine andere.",
		line_gone: "Nicht mehr auf der Karte",
		line_not_then: "Zu dieser Zeit nicht verfügbar.",
		line_options: "Die Optionen haben sich geändert. Öffnen Sie das Gericht und wählen Sie neu.",
		without_these: "Diese Gerichte entfernen",
		price_was: "{dish} kostet jetzt {now} statt {was}.",
		left_out_dish: "{dish} ist nicht verfügbar und wurde entfernt.",
		for_kitchen: "Hinweis für das Restaurant",
		kitchen_example: "Bitte ohne Besteck",
		bring_to: "Lieferung an",
		pick_up_at: "Abholen bei",
		change: "Ändern",
		choose_address: "Adresse wählen",
		take_delivery: "Zu Lieferung wechseln",
		take_pickup: "Zu Abholung wechseln",
		other_address: "Andere Adresse",
		other_restaurants: "Andere Restaurants",
		floor: "Etage, Wohnung oder Firma",
		number_and_floor: "Hausnummer und Etage",
		whole_address: "Straße, Hausnummer und Etage",
		move_map: "Verschieben Sie die Karte, bis die Markierung auf Ihrer Tür liegt.",
		number_missing: "Geben Sie die Hausnummer für den Kurier ein.",
		door_note: "Hinweis für den Kurier",
		door_note_example: "Die Klingel geht nicht",
		handing_over: "Übergabe",
		into_my_hands: "Mir übergeben",
		at_the_door: "Vor die Tür stellen",
		for_a_pin: "Übergabe mit PIN",
		for_a_pin_hint: "Sie erhalten eine vierstellige PIN. Der Kurier fragt Sie danach.",
		when: "Wann?",
		as_soon_as_possible: "So bald wie möglich",
		later: "Später",
		at_time: "{day}, {time}",
		time_not_free: "Diese Zeit ist nicht verfügbar. Wählen Sie eine andere.",
		no_slots: "In den nächsten Tagen ist keine Zeit verfügbar.",
		who: "Ihre Angaben",
		who_hint: "Sie brauchen kein Konto. Wir brauchen nur Ihren Namen und senden einen Code an Ihr Handy.",
		log_in_or_guest: "Anmelden oder als Gast bestellen",
		pay_with: "Bezahlen mit",
		card: "Karte",
		wallet: "Wallet",
		new_card: "Andere Karte",
		cash: "Bar",
		keep_card: "Diese Karte speichern",
		card_form_missing: "Das Kartenformular konnte nicht geladen werden. Prüfen Sie Ihre Verbindung, oder wählen Sie eine andere Zahlungsart.",
		test_city: "Testmodus: Es wird nichts abgebucht.",
		test_accepted: "Testkarte",
		test_confirmed: "Testkarte, die die Bank bestätigt",
		test_declined: "Testkarte, die abgelehnt wird",
		tip: "Trinkgeld für den Kurier",
		no_tip: "Keins",
		other_amount: "Anderer Betrag",
		amount_unreadable: "Geben Sie einen gültigen Betrag ein.",
		coupon: "Gutschein",
		coupon_code: "Gutscheincode",
		use: "Einlösen",
		remove: "Entfernen",
		without_coupon: "Ohne Gutschein fortfahren",
		coupon_saves: "Sie sparen {amount}.",
		coupon_unknown: "Gutschein nicht gefunden. Prüfen Sie den Code.",
		coupon_not_yet: "Dieser Gutschein gilt noch nicht.",
		coupon_over: "Dieser Gutschein ist abgelaufen.",
		coupon_elsewhere: "Dieser Gutschein gilt nicht für dieses Restaurant.",
		coupon_below_minimum: "Ihre Bestellung ist zu klein für diesen Gutschein.",
		coupon_first_order_only: "Dieser Gutschein gilt nur für die erste Bestellung.",
		coupon_used_by_person: "Sie haben diesen Gutschein schon eingelöst.",
		coupon_used_up: "Dieser Gutschein ist nicht mehr verfügbar.",
		coupon_nothing: "Dieser Gutschein bringt für diese Bestellung keinen Rabatt.",
		dishes: "Gerichte",
		delivery: "Lieferung",
		delivery_discount: "Rabatt auf die Lieferung",
		service_fee: "Servicegebühr",
		small_order_fee: "Zuschlag für kleine Bestellungen",
		bag_fee: "Tasche",
		tax_added: "Steuer",
		tax: "Enthält {rate} Steuer",
		total: "Gesamt",
		total_later: "Weitere Gebühren werden vor dem Bestellen angezeigt.",
		price_changed: "Der Preis hat sich geändert: {now} statt {was}.",
		go_on: "Weiter",
		order_for: "Bestellen · {total}",
		look_above: "Zeigen, was fehlt",
		pricing: "Preis wird berechnet",
		price_again: "Noch einmal versuchen",
		checking: "Ihre Bestellung wird geprüft",
		checking_hint: "Lassen Sie diese Seite offen. Ihre Bestellung wird nur einmal aufgegeben.",
		state: "Bestellstatus",
		order_number: "Bestellung {number}",
		map: "Karte Ihrer Lieferung",
		your_door: "Ihre Tür",
		courier: "Kurier",
		seen_ago: "Standort aktualisiert: {ago}.",
		in_about: "in etwa {minutes}",
		now_paying: "Ihre Zahlung wird verarbeitet.",
		now_confirm: "Bitte bestätigen Sie die Zahlung bei Ihrer Bank.",
		now_declined: "Ihre Bank hat die Zahlung abgelehnt. Wählen Sie eine andere Karte, um fortzufahren.",
		now_asked: "Das Restaurant muss Ihre Bestellung noch annehmen.",
		now_accepted: "Das Restaurant hat Ihre Bestellung angenommen.",
		now_cooking: "Ihr Essen wird zubereitet.",
		now_ready: "Ihr Essen ist fertig. Der Kurier holt es gleich ab.",
		now_at_kitchen: "Der Kurier ist im Restaurant.",
		now_on_the_way: "Ihr Essen ist unterwegs.",
		now_at_door: "Der Kurier steht vor Ihrer Tür.",
		now_stuck: "Es gibt ein Problem mit Ihrer Lieferung. Unser Support kümmert sich darum.",
		now_coming_back: "Ihr Essen konnte nicht zugestellt werden und wird zum Restaurant zurückgebracht.",
		now_to_pick_up: "Ihr Essen ist abholbereit.",
		now_delivered: "Guten Appetit!",
		now_picked_up: "Guten Appetit!",
		now_rejected: "Das Restaurant konnte Ihre Bestellung nicht annehmen",
		now_expired: "Das Restaurant hat nicht rechtzeitig geantwortet",
		now_cancelled: "Diese Bestellung wurde storniert",
		now_no_show: "Diese Bestellung wurde nicht abgeholt",
		named_on_the_way: "{name} ist unterwegs.",
		named_at_door: "{name} steht vor Ihrer Tür.",
		named_at_kitchen: "{name} ist im Restaurant.",
		step_taken: "Angenommen",
		step_cooking: "In der Küche",
		step_way: "Unterwegs",
		step_door: "An Ihrer Tür",
		step_counter: "Abholbereit",
		done: "erledigt",
		say_at_door: "PIN für den Kurier",
		say_at_counter: "PIN für die Abholung",
		confirm_title: "Bei Ihrer Bank bestätigen",
		confirm_hint: "Danach senden wir Ihre Bestellung an das Restaurant.",
		confirm: "Bestätigen",
		declined_title: "Die Zahlung wurde abgelehnt",
		pay_amount: "{amount} bezahlen",
		decline_card_declined: "Ihre Bank hat diese Karte abgelehnt. Versuchen Sie eine andere.",
		decline_insufficient_funds: "Auf dieser Karte ist nicht genug Geld. Versuchen Sie eine andere.",
		decline_expired_card: "Diese Karte ist abgelaufen. Verwenden Sie eine andere.",
		decline_incorrect_number: "Die Kartennummer stimmt nicht. Bitte prüfen Sie sie.",
		decline_incorrect_cvc: "Der Sicherheitscode stimmt nicht. Bitte prüfen Sie ihn.",
		decline_authentication_required: "Die Zahlung wurde bei Ihrer Bank nicht bestätigt. Versuchen Sie es noch einmal.",
		decline_card_not_supported: "Diese Karte wird hier nicht akzeptiert. Verwenden Sie eine andere.",
		decline_try_again: "Ihre Bank war nicht erreichbar. Versuchen Sie es noch einmal.",
		decline_amount_too_small: "Für eine Karte ist der Betrag zu klein. Zahlen Sie bar.",
		decline_card_unusable: "Diese Karte kann nicht mehr verwendet werden. Geben Sie sie neu ein, oder verwenden Sie eine andere.",
		proposal: "Das Restaurant schlägt eine Änderung vor",
		proposal_title: "{dish} ist ausverkauft",
		proposal_instead: "Vorschlag stattdessen:",
		proposal_fewer: "Noch verfügbar:",
		new_allergens: "Enthält zusätzlich: {allergens}.",
		take_it: "Annehmen",
		leave_it_out: "Entfernen · −{amount}",
		cancel_all: "Ganze Bestellung stornieren",
		cancel_order: "Bestellung stornieren",
		keep_order: "Bestellung behalten",
		cancel_free: "Sie können kostenlos stornieren.",
		cancel_late: "Ihre Bestellung ist verspätet. Sie können daher kostenlos stornieren.",
		cancel_costs: "Das Restaurant hat schon begonnen. Wenn Sie jetzt stornieren, zahlen Sie {amount}.",
		cancel_why: "Grund",
		because_customer_changed_mind: "Ich habe es mir anders überlegt",
		because_too_slow: "Es dauert zu lange",
		because_wrong_address: "Die Adresse stimmt nicht",
		because_duplicate: "Ich habe doppelt bestellt",
		rejected_closing_early: "Das Restaurant schließt heute früher.",
		rejected_busy: "Das Restaurant hat gerade zu viele Bestellungen.",
		rejected_out_of_stock: "Etwas aus Ihrer Bestellung ist ausverkauft.",
		rejected_too_far: "Ihre Adresse ist zu weit weg.",
		rejected_cannot_read_note: "Das Restaurant konnte Ihren Hinweis nicht umsetzen.",
		rejected_equipment: "Das Restaurant hat ein technisches Problem.",
		cancelled_out_of_stock: "Etwas aus Ihrer Bestellung ist ausverkauft.",
		cancelled_restaurant_closed: "Das Restaurant musste schließen.",
		cancelled_no_courier: "Es war kein Kurier verfügbar.",
		cancelled_payment_failed: "Sie wurde nicht rechtzeitig bezahlt.",
		cancelled_undeliverable: "Sie konnte nicht zugestellt werden.",
		pays_nothing: "Sie zahlen nichts.",
		pays: "Sie zahlen {amount}.",
		other_stars: "Bewertung ändern",
		how_was_it: "Bestellung bewerten",
		same_again: "Noch einmal bestellen",
		receipt: "Beleg",
		whole_receipt: "Beleg mit Steuern",
		print: "Drucken oder speichern",
		refunded: "Erstattet",
		refund: "{amount} Erstattung",
		refund_pending: "In Bearbeitung",
		refund_done: "Abgeschlossen",
		refund_failed: "Fehlgeschlagen",
		refund_by_hand: "In bar",
		something_wrong: "Problem melden",
		claims_made: "Status Ihrer Beschwerde ansehen",
		expected: "Voraussichtliche Zeit: {window}",
		late_rule: "Kommt Ihre Bestellung mehr als 20 Minuten zu spät, erstatten wir die Liefergebühr.",
		cancel_hint: "Sie sehen die Kosten, bevor Sie bestätigen.",
		after_it_came: "Etwas fehlt, ist falsch oder kalt?",
		after_hint: "Melden Sie es hier, sobald die Bestellung da ist. Sie können ein Foto hinzufügen.",
		claims_over: "Sie können ein Problem bis 48 Stunden nach dem Ende einer Bestellung melden.",
		what_is_wrong: "Was stimmt nicht?",
		wrong_missing: "Etwas fehlt",
		wrong_wrong: "Ich habe ein falsches Gericht bekommen",
		wrong_quality: "Das Essen war kalt oder schlecht",
		wrong_allergy: "Es enthielt etwas, wogegen ich allergisch bin",
		wrong_late: "Es kam viel zu spät",
		wrong_never_came: "Meine Bestellung kam nie an",
		allergy_hint: "Wenn es Ihnen schlecht geht, rufen Sie zuerst einen Arzt oder die 112.",
		which_dishes: "Welche Gerichte?",
		in_your_words: "Beschreiben Sie das Problem",
		choose_kind: "Wählen Sie, was nicht stimmt.",
		choose_lines: "Wählen Sie die betroffenen Gerichte.",
		claimed_before: "Zu diesen Gerichten haben Sie schon ein Problem gemeldet.",
		claim_next: "Das Restaurant hat einen Tag Zeit für die Antwort. Sonst entscheiden wir zu Ihren Gunsten.",
		claim_next_amount: "Sie beantragen eine Erstattung von {amount}. Das Restaurant hat einen Tag Zeit für die Antwort. Sonst entscheiden wir zu Ihren Gunsten.",
		claim_open: "Sie beantragen eine Erstattung von {amount}. Das Restaurant antwortet bis {day}, {time}.",
		claim_contested: "Das Restaurant widerspricht. Unser Support entscheidet.",
		claim_settled: "Sie erhalten eine Erstattung von {amount}.",
		claim_refused: "Dafür erhalten Sie keine Erstattung.",
		claim_is_open: "In Prüfung",
		claim_is_contested: "Beim Support",
		claim_is_settled: "Erledigt",
		claim_is_refused: "Abgelehnt",
		send: "Senden",
		restaurant: "Restaurant",
		liked_it: "{dish}: gut",
		not_liked: "{dish}: nicht gut",
		your_review: "Ihre Bewertung in Worten",
		stars_first: "Bewerten Sie zuerst das Restaurant.",
		tips: "Trinkgelder",
		tip_of: "Trinkgeld von {amount}",
		tip_paying: "Zahlung läuft",
		tip_confirm: "Noch nicht bestätigt",
		tip_paid: "Bezahlt. Vielen Dank!",
		tip_unpaid: "Nicht bezahlt",
		tip_disputed: "Bei Ihrer Bank angefochten",
		tip_confirm_hint: "Erst danach wird das Trinkgeld bezahlt.",
		tip_question: "{amount} Trinkgeld geben?",
		tip_above_order: "Das ist mehr als die Bestellung, die {total} kostet.",
		tip_meant: "Trinkgeld geben",
		tip_change: "Trinkgeld ändern",
		tip_at_least: "Ein Trinkgeld per Karte muss mindestens {amount} betragen.",
		tips_used_up: "Für diese Bestellung ist kein weiteres Trinkgeld möglich.",
		send_with_tip: "Senden, mit {amount} Trinkgeld",
		thanks: "Vielen Dank!"
	},
	en: {
		basket: "Your order",
		basket_empty: "Your basket is empty",
		to_menu: "Go to the menu of {name}",
		add_more: "Add more dishes",
		sold_out: "This is sold out.",
		option_sold_out: "One of your options is sold out. Choose another one.",
		line_gone: "No longer on the menu",
		line_not_then: "Not available at that time.",
		line_options: "The options have changed. Open the dish and choose again.",
		without_these: "Remove these dishes",
		price_was: "{dish} now costs {now} instead of {was}.",
		left_out_dish: "{dish} is not available and was removed.",
		for_kitchen: "Note for the restaurant",
		kitchen_example: "No cutlery, please",
		bring_to: "Delivery to",
		pick_up_at: "Pick up at",
		change: "Change",
		choose_address: "Choose an address",
		take_delivery: "Switch to delivery",
		take_pickup: "Switch to pickup",
		other_address: "Another address",
		other_restaurants: "Other restaurants",
		floor: "Floor, flat or company",
		number_and_floor: "House number and floor",
		whole_address: "Street, number and floor",
		move_map: "Move the map until the pin is on your door.",
		number_missing: "Enter the house number for the courier.",
		door_note: "Note for the courier",
		door_note_example: "The bell does not work",
		handing_over: "Delivery options",
		into_my_hands: "Hand it to me",
		at_the_door: "Leave it at the door",
		for_a_pin: "Hand it over with a PIN",
		for_a_pin_hint: "You get a four-digit PIN. The courier asks you for it.",
		when: "When?",
		as_soon_as_possible: "As soon as possible",
		later: "Later",
		at_time: "{day}, {time}",
		time_not_free: "This time is not available. Choose another one.",
		no_slots: "No times are available in the next few days.",
		who: "Your details",
		who_hint: "You do not need an account. We only need your name and send a code to your phone.",
		log_in_or_guest: "Log in or order as a guest",
		pay_with: "Pay with",
		card: "Card",
		wallet: "Wallet",
		new_card: "Another card",
		cash: "Cash",
		keep_card: "Save this card",
		card_form_missing: "The card form could not be loaded. Check your connection, or choose another way to pay.",
		test_city: "Test mode: you will not be charged.",
		test_accepted: "Test card",
		test_confirmed: "Test card that the bank confirms",
		test_declined: "Test card that is declined",
		tip: "Tip for the courier",
		no_tip: "No tip",
		other_amount: "Other amount",
		amount_unreadable: "Enter a valid amount.",
		coupon: "Coupon",
		coupon_code: "Coupon code",
		use: "Apply",
		remove: "Remove",
		without_coupon: "Continue without the coupon",
		coupon_saves: "You save {amount}.",
		coupon_unknown: "Coupon not found. Check the code.",
		coupon_not_yet: "This coupon is not valid yet.",
		coupon_over: "This coupon has expired.",
		coupon_elsewhere: "This coupon is not valid at this restaurant.",
		coupon_below_minimum: "Your order is too small for this coupon.",
		coupon_first_order_only: "This coupon is only valid for your first order.",
		coupon_used_by_person: "You have already used this coupon.",
		coupon_used_up: "This coupon is no longer available.",
		coupon_nothing: "This coupon gives no discount on this order.",
		dishes: "Dishes",
		delivery: "Delivery",
		delivery_discount: "Delivery discount",
		service_fee: "Service fee",
		small_order_fee: "Small order fee",
		bag_fee: "Bag",
		tax_added: "Tax",
		tax: "Contains {rate} tax",
		total: "Total",
		total_later: "Any other fees are shown before you order.",
		price_changed: "The price has changed: {now} instead of {was}.",
		go_on: "Continue",
		order_for: "Place order · {total}",
		look_above: "Show what is missing",
		pricing: "Calculating the price",
		price_again: "Try again",
		checking: "Checking your order",
		checking_hint: "Keep this page open. Your order will be placed only once.",
		state: "Order status",
		order_number: "Order {number}",
		map: "Map of your delivery",
		your_door: "Your door",
		courier: "Courier",
		seen_ago: "Location updated {ago}.",
		in_about: "in about {minutes}",
		now_paying: "Your payment is being processed.",
		now_confirm: "Please confirm the payment with your bank.",
		now_declined: "Your bank declined the payment. Choose another card to continue.",
		now_asked: "Waiting for the restaurant to accept your order.",
		now_accepted: "The restaurant has accepted your order.",
		now_cooking: "Your food is being prepared.",
		now_ready: "Your food is ready. The courier will pick it up soon.",
		now_at_kitchen: "The courier is at the restaurant.",
		now_on_the_way: "Your food is on the way.",
		now_at_door: "The courier is at your door.",
		now_stuck: "There is a problem with your delivery. Our support is working on it.",
		now_coming_back: "Your food could not be delivered and is being returned to the restaurant.",
		now_to_pick_up: "Your food is ready for pickup.",
		now_delivered: "Enjoy your meal!",
		now_picked_up: "Enjoy your meal!",
		now_rejected: "The restaurant could not accept your order",
		now_expired: "The restaurant did not answer in time",
		now_cancelled: "This order was cancelled",
		now_no_show: "This order was not collected",
		named_on_the_way: "{name} is on the way.",
		named_at_door: "{name} is at your door.",
		named_at_kitchen: "{name} is at the restaurant.",
		step_taken: "Accepted",
		step_cooking: "Preparing",
		step_way: "On the way",
		step_door: "At your door",
		step_counter: "Ready",
		done: "done",
		say_at_door: "PIN for the courier",
		say_at_counter: "PIN for the pickup",
		confirm_title: "Confirm with your bank",
		confirm_hint: "After that, we send your order to the restaurant.",
		confirm: "Confirm",
		declined_title: "The payment was declined",
		pay_amount: "Pay {amount}",
		decline_card_declined: "Your bank declined this card. Try another card.",
		decline_insufficient_funds: "There is not enough money on this card. Try another card.",
		decline_expired_card: "This card has expired. Use another card.",
		decline_incorrect_number: "The card number is wrong. Please check it.",
		decline_incorrect_cvc: "The security code is wrong. Please check it.",
		decline_authentication_required: "The payment was not confirmed with your bank. Try again.",
		decline_card_not_supported: "This card is not accepted here. Use another card.",
		decline_try_again: "Your bank could not be reached. Try again.",
		decline_amount_too_small: "This amount is too small for a card. Pay in cash.",
		decline_card_unusable: "This card can no longer be used. Enter it again, or use another one.",
		proposal: "The restaurant suggests a change",
		proposal_title: "{dish} is sold out",
		proposal_instead: "Suggested instead:",
		proposal_fewer: "Still available:",
		new_allergens: "Also contains: {allergens}.",
		take_it: "Accept",
		leave_it_out: "Remove · −{amount}",
		cancel_all: "Cancel the whole order",
		cancel_order: "Cancel the order",
		keep_order: "Keep the order",
		cancel_free: "You can cancel free of charge.",
		cancel_late: "Your order is late, so you can cancel free of charge.",
		cancel_costs: "The restaurant has already started. If you cancel now, you pay {amount}.",
		cancel_why: "Reason",
		because_customer_changed_mind: "I have changed my mind",
		because_too_slow: "It takes too long",
		because_wrong_address: "The address is wrong",
		because_duplicate: "I ordered twice",
		rejected_closing_early: "The restaurant closes early today.",
		rejected_busy: "The restaurant is too busy at the moment.",
		rejected_out_of_stock: "Something in your order is sold out.",
		rejected_too_far: "Your address is too far away.",
		rejected_cannot_read_note: "The restaurant could not follow your note.",
		rejected_equipment: "The restaurant has a technical problem.",
		cancelled_out_of_stock: "Something in your order is sold out.",
		cancelled_restaurant_closed: "The restaurant had to close.",
		cancelled_no_courier: "No courier was available.",
		cancelled_payment_failed: "It was not paid in time.",
		cancelled_undeliverable: "It could not be delivered.",
		pays_nothing: "You pay nothing.",
		pays: "You pay {amount}.",
		other_stars: "Change my rating",
		how_was_it: "Rate your order",
		same_again: "Order again",
		receipt: "Receipt",
		whole_receipt: "Receipt with taxes",
		print: "Print or save",
		refunded: "Refunded",
		refund: "{amount} refund",
		refund_pending: "In progress",
		refund_done: "Completed",
		refund_failed: "Failed",
		refund_by_hand: "In cash",
		something_wrong: "Report a problem",
		claims_made: "See the status of your complaint",
		expected: "Expected time: {window}",
		late_rule: "If your order is more than 20 minutes late, you get the delivery fee back.",
		cancel_hint: "You see the cost before you confirm.",
		after_it_came: "Something missing, wrong or cold?",
		after_hint: "Tell us here after your order has arrived. You can add a photo.",
		claims_over: "You can report a problem up to 48 hours after an order has ended.",
		what_is_wrong: "What is wrong?",
		wrong_missing: "Something is missing",
		wrong_wrong: "I got the wrong dish",
		wrong_quality: "The food was cold or bad",
		wrong_allergy: "It contained something I am allergic to",
		wrong_late: "It arrived much too late",
		wrong_never_came: "My order never arrived",
		allergy_hint: "If you feel unwell, call a doctor or 112 first.",
		which_dishes: "Which dishes?",
		in_your_words: "Describe the problem",
		choose_kind: "Choose what is wrong.",
		choose_lines: "Choose the dishes with the problem.",
		claimed_before: "You have already reported a problem with these dishes.",
		claim_next: "The restaurant has one day to answer. If it does not, we decide in your favour.",
		claim_next_amount: "You are asking for a refund of {amount}. The restaurant has one day to answer. If it does not, we decide in your favour.",
		claim_open: "You are asking for a refund of {amount}. The restaurant answers by {day}, {time}.",
		claim_contested: "The restaurant disagrees. Our support will decide.",
		claim_settled: "You get a refund of {amount}.",
		claim_refused: "You get no refund for this.",
		claim_is_open: "In review",
		claim_is_contested: "With our support",
		claim_is_settled: "Settled",
		claim_is_refused: "Declined",
		send: "Send",
		restaurant: "Restaurant",
		liked_it: "{dish}: good",
		not_liked: "{dish}: not good",
		your_review: "Your review",
		stars_first: "Rate the restaurant first.",
		tips: "Tips",
		tip_of: "Tip of {amount}",
		tip_paying: "Payment in progress",
		tip_confirm: "Not confirmed yet",
		tip_paid: "Paid. Thank you!",
		tip_unpaid: "Not paid",
		tip_disputed: "Disputed with your bank",
		tip_confirm_hint: "The tip is paid only after that.",
		tip_question: "Give a tip of {amount}?",
		tip_above_order: "That is more than the order, which costs {total}.",
		tip_meant: "Give this tip",
		tip_change: "Change the tip",
		tip_at_least: "A tip by card must be at least {amount}.",
		tips_used_up: "No more tips can be added to this order.",
		send_with_tip: "Send, with {amount} tip",
		thanks: "Thank you!"
	},
	es: {
		basket: "Su pedido",
		basket_empty: "Su cesta está vacía",
		to_menu: "Ir a la carta de {name}",
		add_more: "Añadir más platos",
		sold_out: "Está agotado.",
		option_sold_out: "Una de sus opciones está agotada. Elija otra.",
		line_gone: "Ya no está en la carta",
		line_not_then: "No disponible a esa hora.",
		line_options: "Las opciones han cambiado. Abra el plato y elija de nuevo.",
		without_these: "Quitar estos platos",
		price_was: "{dish} cuesta ahora {now} en lugar de {was}.",
		left_out_dish: "{dish} no está disponible y se ha quitado.",
		for_kitchen: "Nota para el restaurante",
		kitchen_example: "Sin cubiertos, por favor",
		bring_to: "Entrega en",
		pick_up_at: "Recoger en",
		change: "Cambiar",
		choose_address: "Elegir dirección",
		take_delivery: "Cambiar a entrega",
		take_pickup: "Cambiar a recogida",
		other_address: "Otra dirección",
		other_restaurants: "Otros restaurantes",
		floor: "Piso, puerta o empresa",
		number_and_floor: "Número y piso",
		whole_address: "Calle, número y piso",
		move_map: "Mueva el mapa hasta que el marcador esté en su puerta.",
		number_missing: "Escriba el número para el repartidor.",
		door_note: "Nota para el repartidor",
		door_note_example: "El timbre no funciona",
		handing_over: "Forma de entrega",
		into_my_hands: "En mano",
		at_the_door: "Dejar en la puerta",
		for_a_pin: "Entregar con PIN",
		for_a_pin_hint: "Recibe un PIN de cuatro cifras. El repartidor se lo pedirá.",
		when: "¿Cuándo?",
		as_soon_as_possible: "Lo antes posible",
		later: "Más tarde",
		at_time: "{day}, {time}",
		time_not_free: "Esta hora no está disponible. Elija otra.",
		no_slots: "No hay horas disponibles en los próximos días.",
		who: "Sus datos",
		who_hint: "No necesita cuenta. Solo necesitamos su nombre y le enviamos un código al móvil.",
		log_in_or_guest: "Entrar o pedir como invitado",
		pay_with: "Pagar con",
		card: "Tarjeta",
		wallet: "Monedero digital",
		new_card: "Otra tarjeta",
		cash: "Efectivo",
		keep_card: "Guardar esta tarjeta",
		card_form_missing: "No se ha podido cargar el formulario de la tarjeta. Compruebe su conexión o elija otra forma de pago.",
		test_city: "Modo de prueba: no se le cobrará nada.",
		test_accepted: "Tarjeta de prueba",
		test_confirmed: "Tarjeta de prueba que el banco confirma",
		test_declined: "Tarjeta de prueba que se rechaza",
		tip: "Propina para el repartidor",
		no_tip: "Sin propina",
		other_amount: "Otra cantidad",
		amount_unreadable: "Escriba una cantidad válida.",
		coupon: "Cupón",
		coupon_code: "Código del cupón",
		use: "Aplicar",
		remove: "Quitar",
		without_coupon: "Continuar sin el cupón",
		coupon_saves: "Ahorra {amount}.",
		coupon_unknown: "Cupón no encontrado. Compruebe el código.",
		coupon_not_yet: "Este cupón aún no es válido.",
		coupon_over: "Este cupón ha caducado.",
		coupon_elsewhere: "Este cupón no es válido en este restaurante.",
		coupon_below_minimum: "Su pedido es demasiado pequeño para este cupón.",
		coupon_first_order_only: "Este cupón solo vale para el primer pedido.",
		coupon_used_by_person: "Ya ha usado este cupón.",
		coupon_used_up: "Este cupón ya no está disponible.",
		coupon_nothing: "Este cupón no descuenta nada en este pedido.",
		dishes: "Platos",
		delivery: "Entrega",
		delivery_discount: "Descuento en la entrega",
		service_fee: "Gastos de servicio",
		small_order_fee: "Suplemento por pedido pequeño",
		bag_fee: "Bolsa",
		tax_added: "Impuestos",
		tax: "Incluye {rate} de impuestos",
		total: "Total",
		total_later: "Si hay otros gastos, se muestran antes de pedir.",
		price_changed: "El precio ha cambiado: {now} en lugar de {was}.",
		go_on: "Continuar",
		order_for: "Pedir · {total}",
		look_above: "Ver qué falta",
		pricing: "Calculando el precio",
		price_again: "Reintentar",
		checking: "Comprobando su pedido",
		checking_hint: "Deje esta página abierta. El pedido se hará una sola vez.",
		state: "Estado del pedido",
		order_number: "Pedido {number}",
		map: "Mapa de su entrega",
		your_door: "Su puerta",
		courier: "Repartidor",
		seen_ago: "Ubicación actualizada {ago}.",
		in_about: "en unos {minutes}",
		now_paying: "Estamos procesando su pago.",
		now_confirm: "Confirme el pago con su banco.",
		now_declined: "Su banco ha rechazado el pago. Elija otra tarjeta para continuar.",
		now_asked: "Esperando a que el restaurante acepte su pedido.",
		now_accepted: "El restaurante ha aceptado su pedido.",
		now_cooking: "Están preparando su comida.",
		now_ready: "Su comida está lista. El repartidor la recoge enseguida.",
		now_at_kitchen: "El repartidor está en el restaurante.",
		now_on_the_way: "Su comida está en camino.",
		now_at_door: "El repartidor está en su puerta.",
		now_stuck: "Hay un problema con su entrega. Nuestro equipo se ocupa de ello.",
		now_coming_back: "No se ha podido entregar su comida y vuelve al restaurante.",
		now_to_pick_up: "Su comida está lista para recoger.",
		now_delivered: "¡Buen provecho!",
		now_picked_up: "¡Buen provecho!",
		now_rejected: "El restaurante no ha podido aceptar su pedido",
		now_expired: "El restaurante no ha respondido a tiempo",
		now_cancelled: "Este pedido se ha cancelado",
		now_no_show: "Este pedido no se ha recogido",
		named_on_the_way: "{name} está en camino.",
		named_at_door: "{name} está en su puerta.",
		named_at_kitchen: "{name} está en el restaurante.",
		step_taken: "Aceptado",
		step_cooking: "En cocina",
		step_way: "En camino",
		step_door: "En su puerta",
		step_counter: "Listo",
		done: "hecho",
		say_at_door: "PIN para el repartidor",
		say_at_counter: "PIN para la recogida",
		confirm_title: "Confirme con su banco",
		confirm_hint: "Después enviamos su pedido al restaurante.",
		confirm: "Confirmar",
		declined_title: "El pago se ha rechazado",
		pay_amount: "Pagar {amount}",
		decline_card_declined: "Su banco ha rechazado esta tarjeta. Pruebe con otra.",
		decline_insufficient_funds: "No hay saldo suficiente en esta tarjeta. Pruebe con otra.",
		decline_expired_card: "Esta tarjeta ha caducado. Use otra.",
		decline_incorrect_number: "El número de la tarjeta no es correcto. Compruébelo.",
		decline_incorrect_cvc: "El código de seguridad no es correcto. Compruébelo.",
		decline_authentication_required: "El pago no se ha confirmado con su banco. Inténtelo de nuevo.",
		decline_card_not_supported: "Esta tarjeta no se acepta aquí. Use otra.",
		decline_try_again: "No se ha podido contactar con su banco. Inténtelo de nuevo.",
		decline_amount_too_small: "El importe es demasiado pequeño para una tarjeta. Pague en efectivo.",
		decline_card_unusable: "Esta tarjeta ya no sirve. Introdúzcala de nuevo o use otra.",
		proposal: "El restaurante propone un cambio",
		proposal_title: "Agotado: {dish}",
		proposal_instead: "Se propone en su lugar:",
		proposal_fewer: "Aún disponible:",
		new_allergens: "Contiene además {allergens}.",
		take_it: "Aceptar",
		leave_it_out: "Quitar · −{amount}",
		cancel_all: "Cancelar todo el pedido",
		cancel_order: "Cancelar el pedido",
		keep_order: "Mantener el pedido",
		cancel_free: "Puede cancelar sin coste.",
		cancel_late: "Su pedido lleva retraso, así que puede cancelar sin coste.",
		cancel_costs: "El restaurante ya ha empezado. Si cancela ahora, paga {amount}.",
		cancel_why: "Motivo",
		because_customer_changed_mind: "He cambiado de idea",
		because_too_slow: "Tarda demasiado",
		because_wrong_address: "La dirección no es correcta",
		because_duplicate: "He pedido dos veces",
		rejected_closing_early: "El restaurante cierra antes hoy.",
		rejected_busy: "El restaurante tiene demasiados pedidos en este momento.",
		rejected_out_of_stock: "Algo de su pedido está agotado.",
		rejected_too_far: "Su dirección está demasiado lejos.",
		rejected_cannot_read_note: "El restaurante no ha podido seguir su nota.",
		rejected_equipment: "El restaurante tiene un problema técnico.",
		cancelled_out_of_stock: "Algo de su pedido está agotado.",
		cancelled_restaurant_closed: "El restaurante ha tenido que cerrar.",
		cancelled_no_courier: "No había repartidores disponibles.",
		cancelled_payment_failed: "No se ha pagado a tiempo.",
		cancelled_undeliverable: "No se ha podido entregar.",
		pays_nothing: "No paga nada.",
		pays: "Paga {amount}.",
		other_stars: "Cambiar mi valoración",
		how_was_it: "Valorar el pedido",
		same_again: "Pedir de nuevo",
		receipt: "Recibo",
		whole_receipt: "Recibo con impuestos",
		print: "Imprimir o guardar",
		refunded: "Reembolsado",
		refund: "Reembolso de {amount}",
		refund_pending: "En curso",
		refund_done: "Completado",
		refund_failed: "Fallido",
		refund_by_hand: "En efectivo",
		something_wrong: "Informar de un problema",
		claims_made: "Ver el estado de su reclamación",
		expected: "Hora prevista: {window}",
		late_rule: "Si llega más de 20 minutos tarde, le devolvemos los gastos de entrega.",
		cancel_hint: "Verá el coste antes de confirmar.",
		after_it_came: "¿Falta algo, está mal o frío?",
		after_hint: "Díganoslo aquí cuando llegue el pedido. Puede añadir una foto.",
		claims_over: "Puede informar de un problema hasta 48 horas después del pedido.",
		what_is_wrong: "¿Qué ha pasado?",
		wrong_missing: "Falta algo",
		wrong_wrong: "He recibido un plato equivocado",
		wrong_quality: "La comida estaba fría o mala",
		wrong_allergy: "Llevaba algo a lo que soy alérgico",
		wrong_late: "Llegó demasiado tarde",
		wrong_never_came: "Mi pedido no ha llegado",
		allergy_hint: "Si se encuentra mal, llame antes a un médico o al 112.",
		which_dishes: "¿Qué platos?",
		in_your_words: "Describa el problema",
		choose_kind: "Elija qué ha pasado.",
		choose_lines: "Elija los platos afectados.",
		claimed_before: "Ya ha informado de un problema con estos platos.",
		claim_next: "El restaurante tiene un día para responder. Si no, decidimos a su favor.",
		claim_next_amount: "Pide un reembolso de {amount}. El restaurante tiene un día para responder. Si no, decidimos a su favor.",
		claim_open: "Pide un reembolso de {amount}. El restaurante responde como tarde {day}, {time}.",
		claim_contested: "El restaurante no está de acuerdo. Decide nuestro equipo.",
		claim_settled: "Recibe un reembolso de {amount}.",
		claim_refused: "No hay reembolso en este caso.",
		claim_is_open: "En revisión",
		claim_is_contested: "Con nuestro equipo",
		claim_is_settled: "Resuelto",
		claim_is_refused: "Rechazado",
		send: "Enviar",
		restaurant: "Restaurante",
		liked_it: "{dish}: bien",
		not_liked: "{dish}: mal",
		your_review: "Su opinión",
		stars_first: "Valore primero el restaurante.",
		tips: "Propinas",
		tip_of: "Propina de {amount}",
		tip_paying: "Pago en curso",
		tip_confirm: "Aún sin confirmar",
		tip_paid: "Pagada. ¡Gracias!",
		tip_unpaid: "No pagada",
		tip_disputed: "Reclamada a su banco",
		tip_confirm_hint: "La propina solo se paga después.",
		tip_question: "¿Dar una propina de {amount}?",
		tip_above_order: "Es más que el pedido, que cuesta {total}.",
		tip_meant: "Dar esta propina",
		tip_change: "Cambiar la propina",
		tip_at_least: "Una propina con tarjeta debe ser de al menos {amount}.",
		tips_used_up: "No se pueden añadir más propinas a este pedido.",
		send_with_tip: "Enviar, con {amount} de propina",
		thanks: "¡Gracias!"
	},
	fr: {
		basket: "Votre commande",
		basket_empty: "Votre panier est vide",
		to_menu: "Voir la carte de {name}",
		add_more: "Ajouter des plats",
		sold_out: "C’est épuisé.",
		option_sold_out: "L’une de vos options est épuisée. Choisissez-en une autre.",
		line_gone: "N’est plus à la carte",
		line_not_then: "Indisponible à cette heure-là.",
		line_options: "Les options ont changé. Ouvrez le plat et choisissez à nouveau.",
		without_these: "Retirer ces plats",
		price_was: "{dish} coûte maintenant {now} au lieu de {was}.",
		left_out_dish: "{dish} n’est pas disponible et a été retiré.",
		for_kitchen: "Mot pour le restaurant",
		kitchen_example: "Sans couverts, s’il vous plaît",
		bring_to: "Livraison à",
		pick_up_at: "Retrait à",
		change: "Modifier",
		choose_address: "Choisir une adresse",
		take_delivery: "Passer à la livraison",
		take_pickup: "Passer au retrait",
		other_address: "Autre adresse",
		other_restaurants: "Autres restaurants",
		floor: "Étage, appartement ou société",
		number_and_floor: "Numéro et étage",
		whole_address: "Rue, numéro et étage",
		move_map: "Déplacez la carte jusqu’à ce que le repère soit sur votre porte.",
		number_missing: "Saisissez le numéro pour le livreur.",
		door_note: "Mot pour le livreur",
		door_note_example: "La sonnette ne marche pas",
		handing_over: "Remise de la commande",
		into_my_hands: "En main propre",
		at_the_door: "Laisser devant la porte",
		for_a_pin: "Remise avec code PIN",
		for_a_pin_hint: "Vous recevez un code PIN à quatre chiffres. Le livreur vous le demande.",
		when: "Quand ?",
		as_soon_as_possible: "Dès que possible",
		later: "Plus tard",
		at_time: "{day}, {time}",
		time_not_free: "Cette heure n’est pas disponible. Choisissez-en une autre.",
		no_slots: "Aucun créneau disponible ces prochains jours.",
		who: "Vos coordonnées",
		who_hint: "Pas besoin de compte. Indiquez votre nom, et nous envoyons un code sur votre mobile.",
		log_in_or_guest: "Se connecter ou commander en invité",
		pay_with: "Payer avec",
		card: "Carte",
		wallet: "Portefeuille",
		new_card: "Une autre carte",
		cash: "Espèces",
		keep_card: "Enregistrer cette carte",
		card_form_missing: "Le formulaire de carte n’a pas pu être chargé. Vérifiez votre connexion ou choisissez un autre moyen de paiement.",
		test_city: "Mode test : rien ne sera débité.",
		test_accepted: "Carte de test",
		test_confirmed: "Carte de test confirmée par la banque",
		test_declined: "Carte de test refusée",
		tip: "Pourboire pour le livreur",
		no_tip: "Aucun",
		other_amount: "Autre montant",
		amount_unreadable: "Saisissez un montant valide.",
		coupon: "Bon de réduction",
		coupon_code: "Code du bon",
		use: "Appliquer",
		remove: "Retirer",
		without_coupon: "Continuer sans le bon",
		coupon_saves: "Vous économisez {amount}.",
		coupon_unknown: "Bon introuvable. Vérifiez le code.",
		coupon_not_yet: "Ce bon n’est pas encore valable.",
		coupon_over: "Ce bon a expiré.",
		coupon_elsewhere: "Ce bon n’est pas valable dans ce restaurant.",
		coupon_below_minimum: "Votre commande est trop petite pour ce bon.",
		coupon_first_order_only: "Ce bon n’est valable que pour la première commande.",
		coupon_used_by_person: "Vous avez déjà utilisé ce bon.",
		coupon_used_up: "Ce bon n’est plus disponible.",
		coupon_nothing: "Ce bon ne donne aucune réduction sur cette commande.",
		dishes: "Plats",
		delivery: "Livraison",
		delivery_discount: "Remise sur la livraison",
		service_fee: "Frais de service",
		small_order_fee: "Supplément petite commande",
		bag_fee: "Sac",
		tax_added: "Taxes",
		tax: "Dont {rate} de taxes",
		total: "Total",
		total_later: "Les autres frais éventuels sont affichés avant la commande.",
		price_changed: "Le prix a changé : {now} au lieu de {was}.",
		go_on: "Continuer",
		order_for: "Commander · {total}",
		look_above: "Voir ce qui manque",
		pricing: "Calcul du prix",
		price_again: "Réessayer",
		checking: "Vérification de votre commande",
		checking_hint: "Gardez cette page ouverte. La commande ne sera passée qu’une fois.",
		state: "Statut de la commande",
		order_number: "Commande {number}",
		map: "Carte de votre livraison",
		your_door: "Votre porte",
		courier: "Livreur",
		seen_ago: "Position mise à jour {ago}.",
		in_about: "dans environ {minutes}",
		now_paying: "Votre paiement est en cours.",
		now_confirm: "Confirmez le paiement auprès de votre banque.",
		now_declined: "Votre banque a refusé le paiement. Choisissez une autre carte pour continuer.",
		now_asked: "Le restaurant doit encore accepter votre commande.",
		now_accepted: "Le restaurant a accepté votre commande.",
		now_cooking: "Votre repas est en préparation.",
		now_ready: "Votre repas est prêt. Le livreur vient le chercher.",
		now_at_kitchen: "Le livreur est au restaurant.",
		now_on_the_way: "Votre repas est en route.",
		now_at_door: "Le livreur est devant chez vous.",
		now_stuck: "Il y a un problème avec votre livraison. Notre équipe s’en occupe.",
		now_coming_back: "Votre repas n’a pas pu être livré et retourne au restaurant.",
		now_to_pick_up: "Votre repas est prêt à être retiré.",
		now_delivered: "Bon appétit !",
		now_picked_up: "Bon appétit !",
		now_rejected: "Le restaurant n’a pas pu accepter votre commande",
		now_expired: "Le restaurant n’a pas répondu à temps",
		now_cancelled: "Cette commande a été annulée",
		now_no_show: "Cette commande n’a pas été récupérée",
		named_on_the_way: "{name} est en route.",
		named_at_door: "{name} est devant chez vous.",
		named_at_kitchen: "{name} est au restaurant.",
		step_taken: "Acceptée",
		step_cooking: "En cuisine",
		step_way: "En route",
		step_door: "À votre porte",
		step_counter: "Prête",
		done: "fait",
		say_at_door: "Code PIN pour le livreur",
		say_at_counter: "Code PIN pour le retrait",
		confirm_title: "Confirmez auprès de votre banque",
		confirm_hint: "Ensuite, nous envoyons votre commande au restaurant.",
		confirm: "Confirmer",
		declined_title: "Le paiement a été refusé",
		pay_amount: "Payer {amount}",
		decline_card_declined: "Votre banque a refusé cette carte. Essayez-en une autre.",
		decline_insufficient_funds: "Le solde de cette carte est insuffisant. Essayez-en une autre.",
		decline_expired_card: "Cette carte a expiré. Utilisez-en une autre.",
		decline_incorrect_number: "Le numéro de carte est incorrect. Vérifiez-le.",
		decline_incorrect_cvc: "Le code de sécurité est incorrect. Vérifiez-le.",
		decline_authentication_required: "Le paiement n’a pas été confirmé auprès de votre banque. Réessayez.",
		decline_card_not_supported: "Cette carte n’est pas acceptée ici. Utilisez-en une autre.",
		decline_try_again: "Votre banque était injoignable. Réessayez.",
		decline_amount_too_small: "Ce montant est trop petit pour une carte. Payez en espèces.",
		decline_card_unusable: "Cette carte n’est plus utilisable. Saisissez-la à nouveau ou utilisez-en une autre.",
		proposal: "Le restaurant propose un changement",
		proposal_title: "Épuisé : {dish}",
		proposal_instead: "Proposé à la place :",
		proposal_fewer: "Encore disponible :",
		new_allergens: "Contient en plus : {allergens}.",
		take_it: "Accepter",
		leave_it_out: "Retirer · −{amount}",
		cancel_all: "Annuler toute la commande",
		cancel_order: "Annuler la commande",
		keep_order: "Garder la commande",
		cancel_free: "Vous pouvez annuler gratuitement.",
		cancel_late: "Votre commande est en retard, vous pouvez donc annuler gratuitement.",
		cancel_costs: "Le restaurant a déjà commencé. Si vous annulez maintenant, vous payez {amount}.",
		cancel_why: "Motif",
		because_customer_changed_mind: "J’ai changé d’avis",
		because_too_slow: "C’est trop long",
		because_wrong_address: "L’adresse est fausse",
		because_duplicate: "J’ai commandé deux fois",
		rejected_closing_early: "Le restaurant ferme plus tôt aujourd’hui.",
		rejected_busy: "Le restaurant a trop de commandes en ce moment.",
		rejected_out_of_stock: "Un article de votre commande est épuisé.",
		rejected_too_far: "Votre adresse est trop éloignée.",
		rejected_cannot_read_note: "Le restaurant n’a pas pu suivre votre mot.",
		rejected_equipment: "Le restaurant a un problème technique.",
		cancelled_out_of_stock: "Un article de votre commande est épuisé.",
		cancelled_restaurant_closed: "Le restaurant a dû fermer.",
		cancelled_no_courier: "Aucun livreur n’était disponible.",
		cancelled_payment_failed: "Elle n’a pas été payée à temps.",
		cancelled_undeliverable: "Elle n’a pas pu être livrée.",
		pays_nothing: "Vous ne payez rien.",
		pays: "Vous payez {amount}.",
		other_stars: "Modifier mon avis",
		how_was_it: "Noter la commande",
		same_again: "Commander à nouveau",
		receipt: "Reçu",
		whole_receipt: "Reçu avec taxes",
		print: "Imprimer ou enregistrer",
		refunded: "Remboursé",
		refund: "Remboursement de {amount}",
		refund_pending: "En cours",
		refund_done: "Effectué",
		refund_failed: "Échoué",
		refund_by_hand: "En espèces",
		something_wrong: "Signaler un problème",
		claims_made: "Voir le statut de votre réclamation",
		expected: "Heure prévue : {window}",
		late_rule: "Si elle arrive plus de 20 minutes en retard, les frais de livraison vous sont remboursés.",
		cancel_hint: "Vous voyez le coût avant de confirmer.",
		after_it_came: "Un plat manque, n’est pas le bon ou est froid ?",
		after_hint: "Dites-le-nous ici quand la commande est arrivée. Vous pouvez ajouter une photo.",
		claims_over: "Vous pouvez signaler un problème jusqu’à 48 heures après la commande.",
		what_is_wrong: "Quel est le problème ?",
		wrong_missing: "Il manque quelque chose",
		wrong_wrong: "J’ai reçu le mauvais plat",
		wrong_quality: "Le repas était froid ou mauvais",
		wrong_allergy: "Il contenait un allergène pour moi",
		wrong_late: "C’est arrivé beaucoup trop tard",
		wrong_never_came: "Ma commande n’est jamais arrivée",
		allergy_hint: "Si vous vous sentez mal, appelez d’abord un médecin ou le 112.",
		which_dishes: "Quels plats ?",
		in_your_words: "Décrivez le problème",
		choose_kind: "Choisissez le problème.",
		choose_lines: "Choisissez les plats concernés.",
		claimed_before: "Vous avez déjà signalé un problème pour ces plats.",
		claim_next: "Le restaurant a un jour pour répondre. Sinon, nous tranchons en votre faveur.",
		claim_next_amount: "Vous demandez un remboursement de {amount}. Le restaurant a un jour pour répondre. Sinon, nous tranchons en votre faveur.",
		claim_open: "Vous demandez un remboursement de {amount}. Le restaurant répond au plus tard {day}, {time}.",
		claim_contested: "Le restaurant n’est pas d’accord. Notre équipe tranche.",
		claim_settled: "Vous recevez un remboursement de {amount}.",
		claim_refused: "Il n’y a pas de remboursement.",
		claim_is_open: "En cours",
		claim_is_contested: "Chez notre équipe",
		claim_is_settled: "Réglé",
		claim_is_refused: "Refusé",
		send: "Envoyer",
		restaurant: "Restaurant",
		liked_it: "{dish} : bien",
		not_liked: "{dish} : pas bien",
		your_review: "Votre avis",
		stars_first: "Notez d’abord le restaurant.",
		tips: "Pourboires",
		tip_of: "Pourboire de {amount}",
		tip_paying: "Paiement en cours",
		tip_confirm: "Pas encore confirmé",
		tip_paid: "Payé. Merci\xA0!",
		tip_unpaid: "Non payé",
		tip_disputed: "Contesté auprès de votre banque",
		tip_confirm_hint: "Le pourboire ne sera payé qu’ensuite.",
		tip_question: "Donner un pourboire de {amount}\xA0?",
		tip_above_order: "C’est plus que la commande, qui coûte {total}.",
		tip_meant: "Donner ce pourboire",
		tip_change: "Modifier le pourboire",
		tip_at_least: "Un pourboire par carte doit être d’au moins {amount}.",
		tips_used_up: "Vous ne pouvez plus ajouter de pourboire à cette commande.",
		send_with_tip: "Envoyer, avec {amount} de pourboire",
		thanks: "Merci !"
	},
	pt: {
		basket: "A sua encomenda",
		basket_empty: "O carrinho está vazio",
		to_menu: "Ir para a ementa de {name}",
		add_more: "Adicionar mais pratos",
		sold_out: "Está esgotado.",
		option_sold_out: "Uma das opções está esgotada. Escolha outra.",
		line_gone: "Já não está na ementa",
		line_not_then: "Indisponível a essa hora.",
		line_options: "As opções mudaram. Abra o prato e escolha de novo.",
		without_these: "Retirar estes pratos",
		price_was: "{dish} custa agora {now} em vez de {was}.",
		left_out_dish: "{dish} não está disponível e foi retirado.",
		for_kitchen: "Nota para o restaurante",
		kitchen_example: "Sem talheres, por favor",
		bring_to: "Entrega em",
		pick_up_at: "Recolher em",
		change: "Alterar",
		choose_address: "Escolher morada",
		take_delivery: "Mudar para entrega",
		take_pickup: "Mudar para recolha",
		other_address: "Outra morada",
		other_restaurants: "Outros restaurantes",
		floor: "Andar, porta ou empresa",
		number_and_floor: "Número e andar",
		whole_address: "Rua, número e andar",
		move_map: "Mova o mapa até o marcador ficar na sua porta.",
		number_missing: "Escreva o número da porta para o estafeta.",
		door_note: "Nota para o estafeta",
		door_note_example: "A campainha não funciona",
		handing_over: "Forma de entrega",
		into_my_hands: "Em mão",
		at_the_door: "Deixar à porta",
		for_a_pin: "Entregar com PIN",
		for_a_pin_hint: "Recebe um PIN de quatro algarismos. O estafeta pede-lho.",
		when: "Quando?",
		as_soon_as_possible: "Assim que possível",
		later: "Mais tarde",
		at_time: "{day}, {time}",
		time_not_free: "Esta hora não está disponível. Escolha outra.",
		no_slots: "Não há horas disponíveis nos próximos dias.",
		who: "Os seus dados",
		who_hint: "Não precisa de conta. Só precisamos do seu nome e enviamos um código para o telemóvel.",
		log_in_or_guest: "Entrar ou encomendar como convidado",
		pay_with: "Pagar com",
		card: "Cartão",
		wallet: "Carteira digital",
		new_card: "Outro cartão",
		cash: "Dinheiro",
		keep_card: "Guardar este cartão",
		card_form_missing: "Não foi possível carregar o formulário do cartão. Verifique a ligação ou escolha outra forma de pagamento.",
		test_city: "Modo de teste: nada será cobrado.",
		test_accepted: "Cartão de teste",
		test_confirmed: "Cartão de teste que o banco confirma",
		test_declined: "Cartão de teste que é recusado",
		tip: "Gorjeta para o estafeta",
		no_tip: "Sem gorjeta",
		other_amount: "Outro valor",
		amount_unreadable: "Escreva um valor válido.",
		coupon: "Cupão",
		coupon_code: "Código do cupão",
		use: "Aplicar",
		remove: "Retirar",
		without_coupon: "Continuar sem o cupão",
		coupon_saves: "Poupa {amount}.",
		coupon_unknown: "Cupão não encontrado. Verifique o código.",
		coupon_not_yet: "Este cupão ainda não é válido.",
		coupon_over: "Este cupão expirou.",
		coupon_elsewhere: "Este cupão não é válido neste restaurante.",
		coupon_below_minimum: "A encomenda é pequena demais para este cupão.",
		coupon_first_order_only: "Este cupão só é válido para a primeira encomenda.",
		coupon_used_by_person: "Já usou este cupão.",
		coupon_used_up: "Este cupão já não está disponível.",
		coupon_nothing: "Este cupão não desconta nada nesta encomenda.",
		dishes: "Pratos",
		delivery: "Entrega",
		delivery_discount: "Desconto na entrega",
		service_fee: "Taxa de serviço",
		small_order_fee: "Taxa de encomenda pequena",
		bag_fee: "Saco",
		tax_added: "Imposto",
		tax: "Inclui {rate} de imposto",
		total: "Total",
		total_later: "Outras taxas são mostradas antes de encomendar.",
		price_changed: "O preço mudou: {now} em vez de {was}.",
		go_on: "Continuar",
		order_for: "Encomendar · {total}",
		look_above: "Ver o que falta",
		pricing: "A calcular o preço",
		price_again: "Tentar de novo",
		checking: "A verificar a sua encomenda",
		checking_hint: "Deixe esta página aberta. A encomenda será feita uma só vez.",
		state: "Estado da encomenda",
		order_number: "Encomenda {number}",
		map: "Mapa da sua entrega",
		your_door: "A sua porta",
		courier: "Estafeta",
		seen_ago: "Localização atualizada {ago}.",
		in_about: "daqui a cerca de {minutes}",
		now_paying: "O seu pagamento está a ser processado.",
		now_confirm: "Confirme o pagamento no seu banco.",
		now_declined: "O seu banco recusou o pagamento. Escolha outro cartão para continuar.",
		now_asked: "À espera que o restaurante aceite a encomenda.",
		now_accepted: "O restaurante aceitou a encomenda.",
		now_cooking: "A comida está a ser preparada.",
		now_ready: "A comida está pronta. O estafeta vai já buscá-la.",
		now_at_kitchen: "O estafeta está no restaurante.",
		now_on_the_way: "A comida vai a caminho.",
		now_at_door: "O estafeta está à sua porta.",
		now_stuck: "Há um problema com a sua entrega. A nossa equipa está a tratar do assunto.",
		now_coming_back: "A comida não pôde ser entregue e volta ao restaurante.",
		now_to_pick_up: "A comida está pronta para recolher.",
		now_delivered: "Bom apetite!",
		now_picked_up: "Bom apetite!",
		now_rejected: "O restaurante não pôde aceitar a encomenda",
		now_expired: "O restaurante não respondeu a tempo",
		now_cancelled: "Esta encomenda foi cancelada",
		now_no_show: "Esta encomenda não foi recolhida",
		named_on_the_way: "{name} vem a caminho.",
		named_at_door: "{name} está à sua porta.",
		named_at_kitchen: "{name} está no restaurante.",
		step_taken: "Aceite",
		step_cooking: "Na cozinha",
		step_way: "A caminho",
		step_door: "À sua porta",
		step_counter: "Pronta",
		done: "feito",
		say_at_door: "PIN para o estafeta",
		say_at_counter: "PIN para a recolha",
		confirm_title: "Confirme no seu banco",
		confirm_hint: "Depois enviamos a encomenda ao restaurante.",
		confirm: "Confirmar",
		declined_title: "O pagamento foi recusado",
		pay_amount: "Pagar {amount}",
		decline_card_declined: "O banco recusou este cartão. Tente outro.",
		decline_insufficient_funds: "Não há saldo suficiente neste cartão. Tente outro.",
		decline_expired_card: "Este cartão expirou. Use outro.",
		decline_incorrect_number: "O número do cartão está errado. Verifique-o.",
		decline_incorrect_cvc: "O código de segurança está errado. Verifique-o.",
		decline_authentication_required: "O pagamento não foi confirmado no seu banco. Tente de novo.",
		decline_card_not_supported: "Este cartão não é aceite aqui. Use outro.",
		decline_try_again: "Não foi possível contactar o banco. Tente de novo.",
		decline_amount_too_small: "O valor é pequeno demais para um cartão. Pague em dinheiro.",
		decline_card_unusable: "Este cartão já não serve. Introduza-o de novo ou use outro.",
		proposal: "O restaurante propõe uma alteração",
		proposal_title: "Esgotado: {dish}",
		proposal_instead: "Proposta em alternativa:",
		proposal_fewer: "Ainda disponível:",
		new_allergens: "Contém também {allergens}.",
		take_it: "Aceitar",
		leave_it_out: "Retirar · −{amount}",
		cancel_all: "Cancelar toda a encomenda",
		cancel_order: "Cancelar a encomenda",
		keep_order: "Manter a encomenda",
		cancel_free: "Pode cancelar sem custos.",
		cancel_late: "O seu pedido está atrasado, por isso pode cancelar sem custos.",
		cancel_costs: "O restaurante já começou. Se cancelar agora, paga {amount}.",
		cancel_why: "Motivo",
		because_customer_changed_mind: "Mudei de ideias",
		because_too_slow: "Demora demais",
		because_wrong_address: "A morada está errada",
		because_duplicate: "Encomendei duas vezes",
		rejected_closing_early: "O restaurante fecha mais cedo hoje.",
		rejected_busy: "De momento o restaurante tem demasiadas encomendas.",
		rejected_out_of_stock: "Algo da encomenda está esgotado.",
		rejected_too_far: "A sua morada fica longe demais.",
		rejected_cannot_read_note: "O restaurante não conseguiu seguir a sua nota.",
		rejected_equipment: "O restaurante tem um problema técnico.",
		cancelled_out_of_stock: "Algo da encomenda está esgotado.",
		cancelled_restaurant_closed: "O restaurante teve de fechar.",
		cancelled_no_courier: "Não havia estafetas disponíveis.",
		cancelled_payment_failed: "Não foi paga a tempo.",
		cancelled_undeliverable: "Não pôde ser entregue.",
		pays_nothing: "Não paga nada.",
		pays: "Paga {amount}.",
		other_stars: "Alterar a minha avaliação",
		how_was_it: "Avaliar a encomenda",
		same_again: "Pedir de novo",
		receipt: "Recibo",
		whole_receipt: "Recibo com impostos",
		print: "Imprimir ou guardar",
		refunded: "Reembolsado",
		refund: "Reembolso de {amount}",
		refund_pending: "Em curso",
		refund_done: "Concluído",
		refund_failed: "Falhou",
		refund_by_hand: "Em dinheiro",
		something_wrong: "Comunicar um problema",
		claims_made: "Ver o estado da sua reclamação",
		expected: "Hora prevista: {window}",
		late_rule: "Se chegar mais de 20 minutos atrasada, devolvemos a taxa de entrega.",
		cancel_hint: "Vê o custo antes de confirmar.",
		after_it_came: "Falta algo, está errado ou frio?",
		after_hint: "Diga-nos aqui quando a encomenda chegar. Pode adicionar uma foto.",
		claims_over: "Pode comunicar um problema até 48 horas depois da encomenda.",
		what_is_wrong: "O que está errado?",
		wrong_missing: "Falta algo",
		wrong_wrong: "Recebi o prato errado",
		wrong_quality: "A comida estava fria ou má",
		wrong_allergy: "Tinha algo a que sou alérgico",
		wrong_late: "Chegou tarde demais",
		wrong_never_came: "A minha encomenda não chegou",
		allergy_hint: "Se se sentir mal, ligue primeiro a um médico ou para o 112.",
		which_dishes: "Que pratos?",
		in_your_words: "Descreva o problema",
		choose_kind: "Escolha o que está errado.",
		choose_lines: "Escolha os pratos afetados.",
		claimed_before: "Já comunicou um problema com estes pratos.",
		claim_next: "O restaurante tem um dia para responder. Se não, decidimos a seu favor.",
		claim_next_amount: "Pede um reembolso de {amount}. O restaurante tem um dia para responder. Se não, decidimos a seu favor.",
		claim_open: "Pede um reembolso de {amount}. O restaurante responde até {day}, {time}.",
		claim_contested: "O restaurante não concorda. A nossa equipa decide.",
		claim_settled: "Recebe um reembolso de {amount}.",
		claim_refused: "Neste caso não há reembolso.",
		claim_is_open: "Em análise",
		claim_is_contested: "Com a nossa equipa",
		claim_is_settled: "Resolvido",
		claim_is_refused: "Recusado",
		send: "Enviar",
		restaurant: "Restaurante",
		liked_it: "{dish}: bom",
		not_liked: "{dish}: mau",
		your_review: "A sua opinião",
		stars_first: "Avalie primeiro o restaurante.",
		tips: "Gorjetas",
		tip_of: "Gorjeta de {amount}",
		tip_paying: "Pagamento em curso",
		tip_confirm: "Ainda por confirmar",
		tip_paid: "Paga. Obrigado!",
		tip_unpaid: "Não paga",
		tip_disputed: "Contestada no seu banco",
		tip_confirm_hint: "A gorjeta só é paga depois disso.",
		tip_question: "Dar uma gorjeta de {amount}?",
		tip_above_order: "É mais do que a encomenda, que custa {total}.",
		tip_meant: "Dar esta gorjeta",
		tip_change: "Alterar a gorjeta",
		tip_at_least: "Uma gorjeta com cartão tem de ser de pelo menos {amount}.",
		tips_used_up: "Não é possível adicionar mais gorjetas a esta encomenda.",
		send_with_tip: "Enviar, com {amount} de gorjeta",
		thanks: "Obrigado!"
	}
});
// src/customer/pay/stripe.ts
var SCRIPT = `https://js.stripe.com/endive/stripe.js`;
var SECRET = "stripe:";
var letStripeIn = ({ trustedTypes }) => {
	const createScriptURL = (url) => {
		const { origin } = new URL(url, location.href);
		if (/^https:\/\/([\w-]+\.)?js\.stripe\.com$/.test(origin)) return url;
		throw new Error(`${url} is no script of Stripe's`);
	};
	trustedTypes?.createPolicy("default", { createScriptURL });
};
var load = async (key) => {
	const page = window;
	letStripeIn(page);
	await new Promise((resolve, reject) => {
		const script = document.createElement("script");
		script.src = SCRIPT;
		script.onload = resolve;
		script.onerror = () => reject(new Error(`${SCRIPT} cannot be loaded`));
		document.head.append(script);
	});
	if (!page.Stripe) throw new Error(`${SCRIPT} is not what it was`);
	return page.Stripe(key);
};
var loading;
var stripe = (key) => {
	loading ??= load(key).catch((error) => {
		loading = void 0;
		throw error;
	});
	return loading;
};
var showCardForm = async (key, host, locale) => {
	const { color, fontSize } = getComputedStyle(host);
	const look = {
		hidePostalCode: true,
		disableLink: true,
		style: { base: {
			color,
			fontSize,
			iconColor: color
		} }
	};
	const element = (await stripe(key)).elements({ locale }).create("card", look);
	element.mount(host);
	return element;
};
var readCard = async (key, card) => {
	const { paymentMethod, error } = await (await stripe(key)).createPaymentMethod({
		type: "card",
		card
	});
	if (!paymentMethod) return error?.message ?? "";
	const { id, card: shown } = paymentMethod;
	return {
		method: "card",
		token: id,
		brand: shown?.brand,
		last_four: shown?.last4
	};
};
var isConfirmedHere = (url) => url.startsWith(SECRET);
var confirmPayment = async (key, url) => {
	const clientSecret = url.slice(7);
	const { error } = await (await stripe(key)).handleNextAction({ clientSecret });
	return error && (error.message ?? "");
};
// src/customer/pay/means.tsx
var cards = () => contentOf("cards");
var loadCards = () => cards().refresh(() => answer("GET /v1/me/payment-methods"));
var cardName = ({ brand, last_four: four, method }) => {
	const name = brand ? brand.slice(0, 1).toUpperCase() + brand.slice(1) : t(method ?? "card");
	return four ? `${name} ·· ${four}` : name;
};
var usable = ({ named }) => (cards().value?.payment_methods ?? []).filter((card) => !named || paymentOf({
	kind: "saved",
	card
}) !== void 0);
var choiceOf = (wallet) => {
	const saved = usable(wallet);
	const own = saved.find((card) => card.default) ?? saved[0];
	if (wallet.choice.value) return wallet.choice.value;
	if (own) return `saved:${own.payment_method_id}`;
	return city().value?.payment.gateway === "stripe" ? "card" : "test:accepted";
};
var readMeans = async (wallet) => {
	const choice = choiceOf(wallet);
	wallet.problem.value = void 0;
	if (choice === "cash") return { kind: "cash" };
	const keep = wallet.keep.value;
	if (choice === "card") {
		const form = wallet.form.current;
		const key = city().value?.payment.public_key ?? "";
		const card = form ? await readCard(key, form) : t("card_form_missing");
		if (typeof card !== "string") return {
			kind: "new",
			card,
			keep
		};
		wallet.problem.value = card || t("card_form_missing");
		return;
	}
	const [kind, name = ""] = choice.split(":");
	if (kind === "test") return {
		kind: "new",
		card: TEST_CARDS[name],
		keep
	};
	const card = usable(wallet).find((one) => one.payment_method_id === name);
	return card && {
		kind: "saved",
		card
	};
};
var useWallet = (how = {}) => {
	const choice = useSignal();
	const keep = useSignal(true);
	const problem = useSignal();
	const form = _(null);
	y(() => {
		if (account.value) loadCards();
	}, [account.value]);
	const { cash = false, named = false } = how;
	const whole = {
		choice,
		keep,
		problem,
		form,
		cash,
		named,
		ready: () => readMeans(whole)
	};
	return whole;
};
var Ways = ({ wallet }) => {
	const gateway = city().value?.payment.gateway ?? "embedded";
	const choice = choiceOf(wallet);
	const options = usable(wallet).map((card) => ({
		value: `saved:${card.payment_method_id}`,
		text: cardName(card)
	}));
	if (gateway === "stripe") options.push({
		value: "card",
		text: t("new_card")
	});
	else for (const name of testCardsOf(gateway)) options.push({
		value: `test:${name}`,
		text: t(`test_${name}`),
		detail: cardName(TEST_CARDS[name])
	});
	if (wallet.cash) options.push({
		value: "cash",
		text: t("cash")
	});
	const isNew = choice === "card" || choice.startsWith("test:");
	return a("div", {
		class: "stack",
		children: [
			gateway !== "stripe" && a("p", {
				class: "soft small",
				children: t("test_city")
			}),
			a(OneOf, {
				bare: true,
				label: t("pay_with"),
				value: choice,
				options,
				onChange: (value) => {
					wallet.choice.value = value;
					wallet.problem.value = void 0;
				}
			}),
			choice === "card" && a(CardForm, { wallet }),
			isNew && a(Switch, {
				label: t("keep_card"),
				on: wallet.keep.value,
				onChange: (on) => {
					wallet.keep.value = on;
				}
			}),
			a(Wrong, { words: wallet.problem })
		]
	});
};
var Wrong = ({ words }) => words.value ? a("p", {
	class: "problem",
	role: "alert",
	children: [a(Icon, { name: "alert" }), words.value]
}) : null;
var CardForm = ({ wallet }) => {
	const host = _(null);
	const key = city().value?.payment.public_key;
	y(() => {
		let isGone = false;
		const show = async () => {
			if (!(host.current && key)) throw new Error("the city has no public key");
			const form = await showCardForm(key, host.current, language.peek());
			if (isGone) return form.destroy();
			wallet.form.current = form;
			form.on("change", ({ error }) => {
				wallet.problem.value = error?.message;
			});
		};
		show().catch(() => {
			wallet.problem.value = t("card_form_missing");
		});
		return () => {
			isGone = true;
			wallet.form.current?.destroy();
			wallet.form.current = null;
		};
	}, [key]);
	return a("div", {
		ref: host,
		class: "box card-form"
	});
};
// src/customer/me/cards.tsx
var CardsPage = () => {
	const open = useSignal();
	return a("div", {
		class: "column stack",
		children: [a(Shown, {
			name: "cards",
			read: () => answer("GET /v1/me/payment-methods"),
			children: ({ payment_methods: all }) => all.length === 0 ? a(Empty, {
				icon: "card",
				title: t$1("no_cards"),
				children: t$1("no_cards_hint")
			}) : a(Rows, { children: all.map((card) => a(Row, {
				title: cardName(card),
				end: card.default ? a(Badge, {
					kind: "good",
					children: t$1("used_first")
				}) : void 0,
				onPress: () => {
					open.value = card;
				}
			}, card.payment_method_id)) })
		}), open.value && a(CardSheet, {
			card: open.value,
			onClose: () => {
				open.value = void 0;
			}
		})]
	});
};
var CardSheet = ({ card, onClose }) => {
	const problem = useSignal();
	const path = { id: card.payment_method_id };
	const change = async (done) => {
		try {
			await done;
			await loadCards();
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a(Sheet, {
		title: cardName(card),
		onClose,
		foot: a($, { children: [a(Button, {
			kind: "bad",
			wide: true,
			onPress: () => change(call("DELETE /v1/me/payment-methods/{id}", { path })),
			children: t$1("delete")
		}), !card.default && a(Button, {
			kind: "main",
			wide: true,
			onPress: () => change(call("PUT /v1/me/payment-methods/{id}/default", { path })),
			children: t$1("use_first")
		})] }),
		children: [a("p", {
			class: "soft",
			children: t$1("card_hint")
		}), problem.value && a("p", {
			class: "problem",
			role: "alert",
			children: problem.value
		})]
	});
};
// src/customer/me/data.tsx
var download = (name, content) => {
	const file = new Blob([JSON.stringify(content, null, 2)], { type: "application/json" });
	const link = document.createElement("a");
	link.href = URL.createObjectURL(file);
	link.download = name;
	link.click();
	URL.revokeObjectURL(link.href);
};
var DataPage = () => {
	const isLeaving = useSignal(false);
	const problem = useSignal();
	const take = async () => {
		problem.value = void 0;
		try {
			download("my-data.json", await call("POST /v1/me/export"));
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	return a("div", {
		class: "column stack",
		children: [
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: t$1("export") }),
					a("p", {
						class: "soft",
						children: t$1("export_hint")
					}),
					a(Button, {
						icon: "receipt",
						onPress: take,
						children: t$1("download")
					}),
					problem.value && a("p", {
						class: "problem",
						role: "alert",
						children: problem.value
					})
				]
			}),
			a("section", {
				class: "card stack",
				children: [
					a("h2", { children: t$1("leave") }),
					a("p", {
						class: "soft",
						children: t$1("leave_hint")
					}),
					a(Button, {
						kind: "bad",
						onPress: () => {
							isLeaving.value = true;
						},
						children: t$1("leave")
					})
				]
			}),
			isLeaving.value && a(Leave, { onClose: () => {
				isLeaving.value = false;
			} })
		]
	});
};
var useLeaving = () => {
	const way = useSignal("password");
	const secret = useText();
	const problem = useSignal();
	const drawn = _(void 0);
	const contact = me.value?.contact ?? "";
	const isByCode = way.value === "code";
	const attempt = async (act) => {
		problem.value = void 0;
		try {
			await act();
		} catch (error) {
			const { text, fields } = explain(error);
			problem.value = fields["/password"] ? t$1("password_wrong") : text;
		}
	};
	const sendIt = () => attempt(async () => {
		await sendCode(contact, "reset");
		secret.value = "";
		way.value = "code";
	});
	const leave = () => attempt(async () => {
		if (isByCode && !drawn.current) {
			const password = drawKey();
			await resetPassword(contact, secret.value, password);
			drawn.current = password;
		}
		await leaveForGood(drawn.current ?? secret.value);
		forgetDoors();
		toast({ text: t$1("left") });
		pages.go(pages.to("find"));
	});
	return {
		contact,
		isByCode,
		secret,
		problem,
		sendIt,
		leave
	};
};
var Leave = ({ onClose }) => {
	const { contact, isByCode, secret, problem, sendIt, leave } = useLeaving();
	return a(Sheet, {
		title: t$1("leave"),
		onClose,
		foot: a(Button, {
			kind: "bad",
			wide: true,
			large: true,
			disabled: !secret.value,
			onPress: leave,
			children: t$1("leave_now")
		}),
		children: [
			a("p", { children: [
				a(Icon, { name: "alert" }),
				" ",
				t$1("leave_what")
			] }),
			isByCode ? a(Field, {
				label: t$1("code_sent", { contact }),
				inputMode: "numeric",
				autocomplete: "one-time-code",
				maxLength: 6,
				value: secret
			}, "code") : a($, { children: [a(Field, {
				label: t$1("password"),
				type: "password",
				autocomplete: "current-password",
				value: secret
			}, "password"), a(Button, {
				kind: "quiet",
				onPress: sendIt,
				children: t$1("no_password")
			})] }),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			})
		]
	});
};
// src/customer/me/device-name.ts
var BROWSERS = [
	["Edge", /Edg(e|A|iOS)?\//],
	["Opera", /OPR\//],
	["Samsung Internet", /SamsungBrowser\//],
	["Firefox", /Firefox\/|FxiOS\//],
	["Chrome", /Chrome\/|CriOS\//],
	["Safari", /Safari\//]
];
var SYSTEMS = [
	["iPhone", /iPhone/],
	["iPad", /iPad/],
	["Android", /Android/],
	["Windows", /Windows/],
	["Mac", /Macintosh/],
	["ChromeOS", /CrOS/],
	["Linux", /Linux/]
];
var deviceName = (agent) => {
	if (!agent.startsWith("Mozilla/")) return agent;
	return [BROWSERS, SYSTEMS].flatMap((names) => names.find(([, pattern]) => pattern.test(agent))?.[0] ?? []).join(" · ") || agent;
};
// src/customer/me/logins.tsx
var NAME$2 = "sessions";
var read = () => answer("GET /v1/me/sessions");
var LoginsPage = () => a("div", {
	class: "column stack",
	children: [
		a(Shown, {
			name: NAME$2,
			read,
			children: ({ sessions }) => a(Rows, { children: sessions.map((session) => a(Login, { session }, session.session_id)) })
		}),
		a(Button, {
			kind: "bad",
			wide: true,
			onPress: () => logOut("everywhere"),
			children: t$1("log_out_everywhere")
		}),
		a(Password, {})
	]
});
var Login = ({ session }) => {
	const end = async () => {
		await call("DELETE /v1/me/sessions/{session_id}", { path: { session_id: session.session_id } });
		await contentOf(NAME$2).refresh(read);
	};
	const isHere = session.this_login;
	return a(Row, {
		title: a("bdi", { children: session.device ? deviceName(session.device) : t$1("some_device") }),
		detail: t$1("seen", { ago: ago(session.seen_at ?? session.opened_at) }),
		end: isHere ? a(Badge, {
			kind: "good",
			children: t$1("this_device")
		}) : a(Button, {
			onPress: end,
			children: t$1("log_out")
		})
	});
};
var Password = () => {
	const isSent = useSignal(false);
	const code = useText();
	const password = useText();
	const problem = useSignal();
	const contact = me.value?.contact ?? "";
	const attempt = async (act) => {
		problem.value = void 0;
		try {
			await act();
		} catch (error) {
			const { text, fields } = explain(error);
			problem.value = Object.values(fields)[0] ?? text;
		}
	};
	const ask = () => attempt(async () => {
		await sendCode(contact, "reset");
		isSent.value = true;
	});
	const set = () => attempt(async () => {
		await resetPassword(contact, code.value, password.value);
		isSent.value = false;
		toast({
			text: t$1("password_set"),
			kind: "good"
		});
	});
	return a("section", {
		class: "card stack",
		"aria-label": t$1("password"),
		children: [
			a("h2", { children: t$1("password") }),
			a("p", {
				class: "soft",
				children: t$1("password_hint", { contact })
			}),
			isSent.value && a($, { children: [a(Field, {
				label: t$1("code"),
				inputMode: "numeric",
				autocomplete: "one-time-code",
				maxLength: 6,
				value: code
			}), a(Field, {
				label: t$1("new_password"),
				type: "password",
				autocomplete: "new-password",
				value: password
			})] }),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			}),
			isSent.value ? a(Button, {
				kind: "main",
				onPress: set,
				children: t$1("set_password")
			}) : a(Button, {
				onPress: ask,
				children: t$1("send_code")
			})
		]
	});
};
// src/customer/me/me.tsx
var NAMES = {
	en: "English",
	de: "Deutsch",
	es: "Español",
	pt: "Português",
	fr: "Français"
};
var MePage = () => a("div", {
	class: "column stack",
	children: [account.value ? a(Person, {}, account.value) : a("section", {
		class: "card stack",
		children: [
			a("h2", { children: t$1("nobody") }),
			a("p", {
				class: "soft",
				children: t$1("nobody_hint")
			}),
			a(Button, {
				kind: "main",
				wide: true,
				large: true,
				icon: "person",
				onPress: needLogin,
				children: t$1("log_in")
			})
		]
	}), a("section", {
		class: "card",
		children: a(OneOf, {
			label: t$1("language"),
			value: language.value,
			options: LANGUAGES.map((value) => ({
				value,
				text: a("span", {
					lang: value,
					children: NAMES[value]
				})
			})),
			onChange: speak
		})
	})]
});
var speak = (chosen) => {
	chooseLanguage(chosen);
	if (account.value) call("PATCH /v1/me", { body: { locale: chosen } }).catch(() => void 0);
};
var leave = async () => {
	await logOut();
	forgetDoors();
};
var Person = () => a($, { children: [
	a(Name, {}),
	a(Rows, { children: [
		a(Row, {
			picture: a(Icon, { name: "home" }),
			title: t$1("addresses"),
			href: pages.to("addresses")
		}),
		a(Row, {
			picture: a(Icon, { name: "card" }),
			title: t$1("cards"),
			href: pages.to("cards")
		}),
		a(Row, {
			picture: a(Icon, { name: "bell" }),
			title: t$1("messages"),
			href: pages.to("messages")
		}),
		a(Row, {
			picture: a(Icon, { name: "lock" }),
			title: t$1("logins"),
			href: pages.to("logins")
		}),
		a(Row, {
			picture: a(Icon, { name: "shield" }),
			title: t$1("my_data"),
			href: pages.to("data")
		})
	] }),
	a(Button, {
		wide: true,
		onPress: leave,
		children: t$1("log_out")
	})
] });
var Name = () => {
	const isEdited = useSignal(false);
	const person = me.value;
	const name = useText(person?.name ?? "");
	const problem = useSignal();
	const save = async () => {
		try {
			await call("PATCH /v1/me", { body: { name: name.value.trim() } });
			await readMe();
			isEdited.value = false;
			toast({
				text: t$1("saved"),
				kind: "good"
			});
		} catch (error) {
			const { text, fields } = explain(error);
			problem.value = fields["/name"] ?? text;
		}
	};
	if (isEdited.value) return a("section", {
		class: "card stack",
		children: [a(Field, {
			label: t$1("name"),
			autocomplete: "name",
			value: name,
			problem: problem.value
		}), a(Button, {
			kind: "main",
			onPress: save,
			children: t$1("save")
		})]
	});
	return a("section", {
		class: "card side",
		children: [
			a("span", {
				class: "face",
				"aria-hidden": "true",
				children: (person?.name ?? "?").slice(0, 1).toUpperCase()
			}),
			a("span", {
				class: "grow",
				children: [a("bdi", {
					class: "strong",
					children: person?.name
				}), a("bdi", {
					class: "soft small detail",
					children: person?.contact
				})]
			}),
			a(Button, {
				icon: "edit",
				label: t$1("change_name"),
				onPress: () => {
					name.value = person?.name ?? "";
					isEdited.value = true;
				}
			})
		]
	});
};
// src/customer/me/messages.tsx
var NAME$1 = "notifications";
var CHANNELS = [
	"push",
	"sms",
	"email"
];
var USUAL = [
	"push",
	"sms",
	"email"
];
var MessagesPage = () => a(Shown, {
	name: NAME$1,
	read: () => answer("GET /v1/me/notifications"),
	children: (known) => a(Messages, { known })
});
var channelsOf = ({ channels }, topic) => {
	const chosen = channels?.[topic];
	return chosen && CHANNELS.filter((one) => chosen.includes(one));
};
var Messages = ({ known }) => {
	const problem = useSignal();
	const from = useText(known.quiet_hours?.from ?? "22:00");
	const to = useText(known.quiet_hours?.to ?? "08:00");
	const save = async (change) => {
		problem.value = void 0;
		try {
			const body = {
				...known,
				...change
			};
			contentOf(NAME$1).set(await call("PUT /v1/me/notifications", { body }));
			toast({
				text: t$1("saved"),
				kind: "good"
			});
		} catch (error) {
			problem.value = explain(error).text;
		}
	};
	const choose = (topic, channels) => save({ channels: {
		...known.channels,
		[topic]: channels
	} });
	const quiet = known.quiet_hours;
	const setQuiet = () => save({ quiet_hours: {
		from: from.value,
		to: to.value
	} });
	const options = CHANNELS.map((value) => ({
		value,
		text: t$1(`by_${value}`)
	}));
	const hasOffers = (channelsOf(known, "offers") ?? []).length > 0;
	return a("div", {
		class: "column stack",
		children: [
			a("section", {
				class: "card",
				children: a(AnyOf, {
					label: t$1("about_orders"),
					hint: t$1("about_orders_hint"),
					values: channelsOf(known, "orders") ?? USUAL,
					options,
					onChange: (values) => choose("orders", values)
				})
			}),
			a("section", {
				class: "card",
				children: a(Switch, {
					label: t$1("about_offers"),
					detail: t$1("about_offers_hint"),
					on: hasOffers,
					onChange: (on) => choose("offers", on ? ["email"] : [])
				})
			}),
			a("section", {
				class: "card stack",
				children: [a(Switch, {
					label: t$1("quiet_hours"),
					detail: t$1("quiet_hint"),
					on: quiet != null,
					onChange: (on) => on ? setQuiet() : save({ quiet_hours: null })
				}), quiet && a("div", {
					class: "side",
					onChange: setQuiet,
					children: [a(Field, {
						type: "time",
						label: t$1("from"),
						value: from
					}), a(Field, {
						type: "time",
						label: t$1("to"),
						value: to
					})]
				})]
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			})
		]
	});
};
// src/customer/me/orders.tsx
var LIMIT = 20;
var OrdersPage = () => {
	y(() => {
		loadOrders();
	}, [account.value]);
	if (!account.value) {
		const log = a(Button, {
			onPress: needLogin,
			children: t$1("log_in")
		});
		return a(Empty, {
			icon: "bag",
			title: t$1("orders_of_whom"),
			action: log,
			children: t$1("orders_hint")
		});
	}
	const { value, at, error } = ownOrders();
	const problem = error === void 0 ? void 0 : explain(error).text;
	return a(Loaded, {
		value,
		at,
		problem,
		onRetry: loadOrders,
		children: ({ data, next_cursor: next }) => a(Orders, {
			first: data,
			next: next ?? void 0
		})
	});
};
var Orders = ({ first, next }) => {
	const older = useSignal({
		orders: [],
		next
	});
	const all = [...first, ...older.value.orders];
	if (all.length === 0) {
		const find = a(ButtonLink, {
			kind: "main",
			href: pages.to("find"),
			children: t$1("find_something")
		});
		return a(Empty, {
			icon: "bag",
			title: t$1("no_orders"),
			action: find,
			children: t$1("orders_hint")
		});
	}
	const load = async () => {
		const query = {
			limit: LIMIT,
			cursor: older.value.next
		};
		const page = await call("GET /v1/orders", { query });
		const orders = [...older.value.orders, ...page.data];
		older.value = {
			orders,
			next: page.next_cursor ?? void 0
		};
	};
	const open = all.filter((order) => !isOver(order));
	const ended = all.filter(isOver);
	return a("div", {
		class: "column stack",
		children: [
			open.length > 0 && a("section", {
				class: "stack",
				children: [a("h2", { children: t$1("under_way") }), a("ul", {
					class: "stack",
					children: open.map((order) => a(OrderCard, { order }, order.order_id))
				})]
			}),
			ended.length > 0 && a("section", {
				class: "stack",
				children: [a("h2", { children: t$1("earlier") }), a("ul", {
					class: "stack",
					children: ended.map((order) => a(OrderCard, { order }, order.order_id))
				})]
			}),
			older.value.next && a(Button, {
				onPress: load,
				children: t$1("older_orders")
			})
		]
	});
};
var OrderCard = ({ order }) => {
	const isEnded = isOver(order);
	const kind = !isEnded ? "warm" : order.state === "completed" ? "good" : "plain";
	return a("li", {
		class: "card order-card",
		children: [a("a", {
			class: "side",
			href: pages.to("order", { id: order.order_id }),
			children: [a(Picture, {
				size: "small",
				cuisines: [order.restaurant_name ?? "", summaryOf(order)]
			}), a("span", {
				class: "grow",
				children: [
					a("bdi", {
						class: "title",
						children: order.restaurant_name
					}),
					a("bdi", {
						class: "soft small detail",
						children: summaryOf(order)
					}),
					a("span", {
						class: "small number",
						children: [
							isEnded ? date(order.placed_at) : span(order.promised.from, order.promised.to),
							" ·",
							" ",
							money(order.receipt.total)
						]
					})
				]
			})]
		}), a("div", {
			class: "side wrap",
			children: [a("span", {
				class: "grow",
				children: a(Badge, {
					kind,
					children: stateOf(order)
				})
			}), isEnded && a(Button, {
				label: t$1("order_again_at", { name: order.restaurant_name ?? "" }),
				onPress: () => orderAgain(order),
				children: t$1("order_again")
			})]
		})]
	});
};
// src/core/options.ts
var isThere = (stock) => stock?.state !== "out_of_stock" && stock?.state !== "hidden" && stock?.left !== 0;
var groupsOf = (menu, dish) => dish.option_group_ids.flatMap((id) => menu.option_groups.find((group) => group.option_group_id === id) ?? []);
var dishOf = (menu, line) => menu.dishes.find(({ dish_id: id }) => id === line.dish_id);
var chosenIn = ({ options }, line) => options.filter(({ option_id: id }) => line.options?.some((one) => one.option_id === id));
var withRefusals = (menu, line) => {
	const dish = dishOf(menu, line);
	const refused = (dish ? groupsOf(menu, dish) : []).filter(({ min, options }) => min === 0 && options.some((option) => option.default)).filter((group) => chosenIn(group, line).length === 0).map((group) => group.option_group_id);
	return refused.length > 0 ? {
		...line,
		none_of: refused
	} : line;
};
var partsOf = (menu, line) => {
	const dish = dishOf(menu, line);
	if (!dish) return [];
	return [dish, ...groupsOf(menu, dish).flatMap((group) => {
		const chosen = chosenIn(group, line);
		return group.min > 0 && chosen.length === 0 ? group.options.filter((option) => option.default) : chosen;
	})];
};
var preselected = ({ options }) => options.filter((option) => option.default && isThere(option.stock));
// src/customer/hours.ts
var DAYS$1 = [
	"monday",
	"tuesday",
	"wednesday",
	"thursday",
	"friday",
	"saturday",
	"sunday"
];
var DAY_MINUTES = 1440;
var formats = new Map();
var formatOf = (zone) => {
	const known = formats.get(zone) ?? new Intl.DateTimeFormat("en", {
		weekday: "long",
		hour: "2-digit",
		minute: "2-digit",
		hourCycle: "h23",
		timeZone: zone
	});
	formats.set(zone, known);
	return known;
};
var localMinute = (at) => {
	const parts = formatOf(timeZone()).formatToParts(at);
	const part = (type) => parts.find((one) => one.type === type)?.value ?? "";
	return {
		day: DAYS$1.indexOf(part("weekday").toLowerCase()),
		minute: Number(part("hour")) * 60 + Number(part("minute"))
	};
};
var minuteOf = (clock = "") => {
	const [hour, minute] = clock.split(":").map(Number);
	return (hour ?? 0) * 60 + (minute ?? 0);
};
var isWithin = (hours, at) => {
	const { day, minute } = localMinute(at);
	const has = (place, now) => (hours[DAYS$1[place % 7] ?? "monday"] ?? []).some((range) => {
		const [from, to] = range.split("-").map(minuteOf);
		const end = (to ?? 0) <= (from ?? 0) ? (to ?? 0) + DAY_MINUTES : to ?? 0;
		return now >= (from ?? 0) && now < end;
	});
	return has(day, minute) || has(day + 6, minute + DAY_MINUTES);
};
// src/customer/prices.ts
var priceOf = (dish, fulfilment, at) => {
	return (dish.prices_by?.find((price) => (!price.fulfilment || price.fulfilment === fulfilment) && (!price.windows || isWithin(price.windows, at))) ?? dish).price.amount;
};
var addedBy = (group, chosen) => {
	return group.options.flatMap((option) => {
		const quantity = chosen.find((one) => one.option_id === option.option_id)?.quantity ?? 1;
		return chosen.some((one) => one.option_id === option.option_id) ? Array.from({ length: quantity }, () => option.price.amount) : [];
	}).sort((a, b) => a - b).slice(group.free ?? 0).reduce((sum, price) => sum + price, 0);
};
var unitOf = (menu, dish, chosen, fulfilment, at) => groupsOf(menu, dish).reduce((sum, group) => sum + addedBy(group, chosen), priceOf(dish, fulfilment, at));
// src/customer/menus.ts
var inWords = (words) => words?.[language.value] ?? Object.values(words ?? {})[0] ?? "";
var whyNot = (menu, dish, at) => {
	const has = groupsOf(menu, dish).every((group) => group.min === 0 || group.options.some((option) => isThere(option.stock)));
	if (!isThere(dish.stock) || !has) return "sold_out";
	const category = menu.categories.find(({ dish_ids: ids }) => ids.includes(dish.dish_id));
	return [dish.windows, category?.windows].filter((hours) => hours != null).every((hours) => isWithin(hours, at)) ? void 0 : "not_then";
};
var optionWords = (menu, chosen) => {
	const all = menu.option_groups.flatMap((group) => group.options);
	return chosen.flatMap(({ option_id, quantity = 1 }) => {
		const option = all.find((one) => one.option_id === option_id);
		if (!option) return [];
		return quantity > 1 ? `${quantity} × ${inWords(option.title)}` : inWords(option.title);
	}).join(", ");
};
var shownLines = (menu, lines, fulfilment, at) => lines.map((line) => {
	const dish = menu.dishes.find((one) => one.dish_id === line.dish_id);
	const options = line.options ?? [];
	if (!dish) return {
		line,
		title: "",
		options: ""
	};
	const total = unitOf(menu, dish, options, fulfilment, at) * (line.quantity ?? 1);
	return {
		line,
		title: inWords(dish.title),
		options: optionWords(menu, options),
		total
	};
});
var sumOf = (lines) => lines.reduce((sum, { total }) => sum + (total ?? 0), 0);
// src/customer/menu/avoid.tsx
var Avoid = () => {
	const isOpen = useSignal(false);
	const open = (value) => () => {
		isOpen.value = value;
	};
	const count = countAvoided();
	const { allergens, diets } = avoided();
	return a($, { children: [a(Button, {
		icon: "shield",
		pressed: count > 0,
		onPress: open(true),
		children: count > 0 ? t$2("avoid_chosen", { count }) : t$2("allergens")
	}), isOpen.value && a(Sheet, {
		title: t$2("avoid"),
		onClose: open(false),
		foot: a(Button, {
			kind: "main",
			wide: true,
			large: true,
			onPress: open(false),
			children: t$2("show_menu")
		}),
		children: [
			a("p", {
				class: "soft",
				children: t$2("avoid_hint")
			}),
			a(AnyOf, {
				label: t$2("i_eat"),
				values: diets,
				options: DIETS.map((value) => ({
					value,
					text: t$2(value)
				})),
				onChange: (values) => avoid({ diets: values })
			}),
			a(AnyOf, {
				label: t$2("without"),
				values: allergens,
				options: ALLERGENS.map((value) => ({
					value,
					text: t$2(`has_${value}`)
				})),
				onChange: (values) => avoid({ allergens: values })
			})
		]
	})] });
};
// src/customer/menu/about.tsx
var About = ({ restaurant: of }) => {
	const isOpen = useSignal(false);
	const { fulfilment, at } = wish();
	const state = fulfilment === "pickup" ? of.pickup : of.delivery;
	const source = sourceOf(of.picture, 1280);
	return a("section", {
		class: "about stack",
		"aria-label": t$2("about"),
		children: [
			a(Picture, {
				src: source,
				cuisines: of.cuisines,
				size: "wide"
			}),
			a("div", {
				class: "side",
				children: [a("p", {
					class: "grow soft",
					children: a("bdi", { children: of.description ?? of.cuisines.map(cuisineName).join(" · ") })
				}), a("button", {
					type: "button",
					class: "more",
					onClick: () => {
						isOpen.value = true;
					},
					children: [of.rating ? a(Rating, {
						value: of.rating,
						people: of.rating_count
					}) : t$2("about"), a(Icon, { name: "next" })]
				})]
			}),
			a("p", {
				class: "side wrap facts",
				children: [
					of.minutes && !at ? a("b", {
						class: "number",
						children: minutesRange(of)
					}) : null,
					fulfilment === "delivery" && a(DeliveryFee, { of }),
					of.minimum.amount > 0 && a("span", {
						class: "soft",
						children: t$2("minimum", { amount: money(of.minimum) })
					})
				]
			}),
			a("div", {
				class: "side wrap",
				children: a(Avoid, {})
			}),
			!at && !state.open && a(Closed, {
				of,
				state
			}),
			isOpen.value && a(AboutSheet, {
				of,
				onClose: () => {
					isOpen.value = false;
				}
			})
		]
	});
};
var Closed = ({ of, state }) => {
	const { fulfilment } = wish();
	const other = fulfilment === "pickup" ? "delivery" : "pickup";
	const isOtherOpen = of[other].open;
	return a("div", {
		class: "card stack notice",
		role: "status",
		children: [a("p", {
			class: "strong",
			children: [
				a(Icon, { name: "clock" }),
				" ",
				state.reason === "off" ? t$2(`no_${fulfilment}`) : opening(state.next_open)
			]
		}), a("div", {
			class: "side wrap",
			children: [isOtherOpen && a(Button, {
				onPress: () => wishFor({ fulfilment: other }),
				children: t$2(`take_${other}`)
			}), state.next_open && a(Button, {
				onPress: () => wishFor({ at: state.next_open ?? void 0 }),
				children: t$2("order_for_later")
			})]
		})]
	});
};
var DAYS = [
	"monday",
	"tuesday",
	"wednesday",
	"thursday",
	"friday",
	"saturday",
	"sunday"
];
var MONDAY = Date.UTC(2024, 0, 1, 12);
var DAY_MS = 864e5;
var HoursTable = ({ hours }) => a("dl", {
	class: "hours",
	children: DAYS.map((name, at) => a("div", { children: [a("dt", { children: weekday(MONDAY + at * DAY_MS) }), a("dd", {
		class: "number",
		children: (hours[name] ?? []).join(", ") || t$2("closed")
	})] }, name))
});
var AboutSheet = ({ of, onClose }) => a(Sheet, {
	title: of.name,
	onClose,
	children: [
		a("p", { children: [
			a(Icon, { name: "place" }),
			" ",
			a("bdi", { children: of.address })
		] }),
		a("section", {
			class: "stack",
			children: [
				a("h3", { children: t$2("hours") }),
				a(HoursTable, { hours: of.hours }),
				(of.closings ?? []).map(({ closing_id: id, from, to, reason }) => a("p", {
					class: "small",
					children: [
						a(Badge, {
							icon: "alert",
							kind: "warm",
							children: t$2("closed_from_to", {
								from: date(`${from}T12:00Z`),
								to: date(`${to}T12:00Z`)
							})
						}),
						" ",
						a("bdi", { children: reason })
					]
				}, id))
			]
		}),
		a(ReviewList, { id: of.restaurant_id })
	]
});
var ReviewList = ({ id }) => a("section", {
	class: "stack",
	children: [a("h3", { children: t$2("reviews") }), a(Shown, {
		name: `reviews/${id}`,
		read: () => answer("GET /v1/restaurants/{id}/reviews", {
			path: { id },
			query: { limit: 20 }
		}),
		children: ({ data }) => a("ul", {
			class: "stack",
			children: [data.length === 0 && a("li", {
				class: "soft",
				children: t$2("no_reviews")
			}), data.map((review) => a(Said, { review }, review.rating_id))]
		})
	})]
});
var Said = ({ review: { stars, rated_at: at, text, reply } }) => a("li", {
	class: "review",
	children: [
		a("p", {
			class: "side",
			children: [a("span", {
				class: "rating number",
				children: [
					a(Icon, {
						name: "star",
						filled: true
					}),
					" ",
					a("b", { children: stars })
				]
			}), a("span", {
				class: "soft small",
				children: date(at)
			})]
		}),
		text && a("p", { children: a("bdi", { children: text }) }),
		reply && a("p", {
			class: "reply soft",
			children: [
				a("b", { children: t$2("answer") }),
				" ",
				a("bdi", { children: reply })
			]
		})
	]
});
// src/ui/stepper.tsx
var Stepper = ({ name, value, onChange, least = 0, most = 99 }) => a("div", {
	class: "stepper",
	role: "group",
	"aria-label": name,
	children: [
		a("button", {
			type: "button",
			"aria-label": shared("one_less", { name }),
			disabled: value <= least,
			onClick: () => onChange(value - 1),
			children: a(Icon, { name: "less" })
		}),
		a("output", {
			class: "number",
			children: count(value)
		}),
		a("button", {
			type: "button",
			"aria-label": shared("one_more", { name }),
			disabled: value >= most,
			onClick: () => onChange(value + 1),
			children: a(Icon, { name: "add" })
		})
	]
});
// src/customer/menu/contents-note.tsx
var isRisky = (contents) => !isFreeOf(contents, avoided().allergens);
var wordsOf = ({ declared, named, isStated, age }, isOption = false) => [
	declared.length > 0 && t$2("contains", { allergens: list(allergenWords(declared)) }),
	!isStated && t$2(declared.length > 0 ? "partly_stated" : "not_stated"),
	named.length > 0 && t$2("text_names", { allergens: list(allergenWords(named)) }),
	isStated && declared.length + named.length === 0 && t$2(isOption ? "adds_nothing" : "contains_nothing"),
	age > 0 && t$2("from_age", { age })
].filter(Boolean).join(" ");
var Caution = ({ text }) => a("span", {
	class: "caution small detail",
	children: [
		a(Icon, { name: "alert" }),
		" ",
		text
	]
});
var ContentsNote = ({ of, isOption }) => isRisky(of) ? a(Caution, { text: wordsOf(of, isOption) }) : a("span", {
	class: "soft small detail",
	children: wordsOf(of, isOption)
});
var RiskWarning = ({ of }) => {
	if (!of.some(isRisky)) return null;
	const found = [...new Set(of.flatMap((one) => foundIn(one, avoided().allergens)))];
	return a("p", {
		class: "problem",
		role: "alert",
		children: [a(Icon, { name: "alert" }), found.length > 0 ? t$2("risk_found", { allergens: list(allergenWords(found)) }) : t$2("risk_not_stated")]
	});
};
// src/customer/menu/fit.ts
var canAvoid = ({ min, options }, allergens) => {
	if (allergens.length === 0) return true;
	return options.filter((one) => isThere(one.stock) && isFreeOf(contentsOf(one), allergens)).reduce((sum, one) => sum + (one.max_quantity ?? 1), 0) >= min;
};
var dietsOf = (dish, contents = contentsOf(dish)) => (dish.diet ?? []).filter((one) => one !== "gluten_free" || foundIn(contents, ["gluten"]).length === 0);
var isFit = (menu, dish, { allergens, diets }) => isFreeOf(contentsOf(dish), allergens) && groupsOf(menu, dish).every((group) => canAvoid(group, allergens)) && diets.every((one) => dietsOf(dish).includes(one));
var hasRiskyOptions = (menu, dish, allergens) => groupsOf(menu, dish).some((group) => !canAvoid(group, allergens) || preselected(group).some((option) => !isFreeOf(contentsOf(option), allergens)));
var contentsOfLine = (menu, line, priced) => contentsOf(...partsOf(menu, line), ...priced ? [priced] : []);
// src/customer/menu/basket-bar.tsx
var BasketBar = ({ id }) => {
	const menu = menuOf(id).value;
	const lines = linesOf$1(id);
	if (!menu) return null;
	const { fulfilment } = wish();
	const shown = shownLines(menu, lines, fulfilment, wantedAt());
	const sum = sumOf(shown);
	const least = restaurantOf(id).value?.minimum.amount ?? 0;
	const lacking = fulfilment === "delivery" && sum < least ? least - sum : 0;
	const count = countOf(lines);
	const href = pages.to("pay", { id });
	const lack = lacking > 0 && t$2("lacking", { amount: money(inCurrency(lacking)) });
	return a("aside", {
		class: count > 0 ? "basket" : "basket bare",
		"aria-label": t$2("basket"),
		children: [a("div", {
			class: "whole card stack",
			children: [
				a("h2", { children: t$2("basket") }),
				count === 0 && a("p", {
					class: "soft",
					children: t$2("basket_empty")
				}),
				a("ul", {
					class: "stack",
					children: shown.map(({ line, title, options, total }, place) => a("li", {
						class: "side",
						children: [a("span", {
							class: "grow",
							children: [
								a("bdi", { children: title || t$2("gone") }),
								options && a("bdi", {
									class: "soft small detail",
									children: options
								}),
								a(ContentsNote, { of: contentsOfLine(menu, line) }),
								a("span", {
									class: "number small detail",
									children: money(inCurrency(total ?? 0))
								})
							]
						}), a(Stepper, {
							name: title,
							value: line.quantity ?? 1,
							most: 99,
							onChange: (quantity) => setQuantity(id, place, quantity)
						})]
					}, `${line.dish_id}${place}`))
				}),
				lack && a("p", {
					class: "small soft",
					children: lack
				}),
				count > 0 && a(ButtonLink, {
					kind: "main",
					large: true,
					wide: true,
					href,
					children: t$2("to_pay", { amount: money(inCurrency(sum)) })
				})
			]
		}), count > 0 && a("a", {
			class: "bar",
			href,
			children: [
				a(Count, { value: count }),
				a("span", {
					class: "grow",
					children: [t$2("view_basket"), lack && a("span", {
						class: "small detail",
						children: lack
					})]
				}),
				a("span", {
					class: "number",
					children: money(inCurrency(sum))
				})
			]
		})]
	});
};
// src/customer/menu/category-bar.tsx
var sectionId = (id) => `section-${id}`;
var CategoryBar = ({ sections }) => {
	const bar = _(null);
	const read = useSignal(sections[0]?.id);
	const names = sections.map(({ id }) => id).join();
	y(() => {
		const seen = new Set();
		const look = (entries) => {
			for (const { target, isIntersecting } of entries) if (isIntersecting) seen.add(target.id);
			else seen.delete(target.id);
			const first = sections.find(({ id }) => seen.has(sectionId(id)));
			if (first) read.value = first.id;
		};
		const watch = new IntersectionObserver(look, { rootMargin: "-25% 0px -60% 0px" });
		for (const { id } of sections) {
			const section = document.getElementById(sectionId(id));
			if (section) watch.observe(section);
		}
		return () => watch.disconnect();
	}, [names]);
	y(() => {
		const current = bar.current?.querySelector("[aria-current]");
		if (!(current && bar.current)) return;
		const middle = current.offsetLeft - (bar.current.clientWidth - current.clientWidth) / 2;
		bar.current.scrollTo({
			left: middle,
			behavior: "smooth"
		});
	}, [read.value]);
	const go = (id) => () => {
		const section = document.getElementById(sectionId(id));
		section?.scrollIntoView({
			behavior: "smooth",
			block: "start"
		});
		section?.querySelector("button")?.focus({ preventScroll: true });
	};
	return a("nav", {
		class: "categories",
		"aria-label": t$2("categories"),
		children: a("div", {
			ref: bar,
			class: "bar",
			children: sections.map(({ id, title }) => a("button", {
				type: "button",
				"aria-current": read.value === id ? "true" : void 0,
				onClick: go(id),
				children: a("bdi", { children: title })
			}, id))
		})
	});
};
// src/customer/menu/dish-row.tsx
var MARKED = ["vegan", "vegetarian"];
var DishRow = ({ menu, dish, name, onOpen }) => {
	const why = whyNot(menu, dish, wantedAt());
	const title = inWords(dish.title);
	const words = inWords(dish.description);
	const mark = MARKED.find((one) => dish.diet?.includes(one));
	const source = sourceOf(dish.image, 320);
	const lines = linesOf$1(menu.restaurant_id).filter((line) => line.dish_id === dish.dish_id);
	const count = countOf(lines);
	const contents = contentsOf(dish);
	const asks = groupsOf(menu, dish).length > 0 || contents.age > 0 || isRisky(contents);
	const add = () => {
		if (asks) return onOpen();
		putLine(menu.restaurant_id, name, {
			dish_id: dish.dish_id,
			quantity: 1
		});
		announce(t$2("added", { dish: title }));
	};
	return a("li", {
		id: `dish-${dish.dish_id}`,
		class: why ? "dish shut" : "dish",
		children: [a("button", {
			type: "button",
			class: "open",
			onClick: onOpen,
			children: [a("span", {
				class: "grow",
				children: [
					a("bdi", {
						class: "title",
						children: title
					}),
					words && a("bdi", {
						class: "words soft",
						children: words
					}),
					a(ContentsNote, { of: contents }),
					!isRisky(contents) && hasRiskyOptions(menu, dish, avoided().allergens) && a(Caution, { text: t$2("risky_options") }),
					a("span", {
						class: "facts",
						children: [
							a("span", {
								class: "number strong",
								children: money(inCurrency(priceOf(dish, wish().fulfilment, wantedAt())))
							}),
							why && a(Badge, {
								icon: "clock",
								children: t$2(why)
							}),
							!why && mark && a(Badge, {
								kind: "good",
								children: t$2(mark)
							})
						]
					})
				]
			}), source && a("img", {
				class: "picture large",
				src: source,
				alt: "",
				loading: "lazy"
			})]
		}), !why && a("button", {
			type: "button",
			class: "add",
			"aria-label": count > 0 ? t$2("add_another", {
				dish: title,
				count
			}) : t$2("add_dish", { dish: title }),
			onClick: add,
			children: count > 0 ? a(Count, { value: count }) : a(Icon, { name: "add" })
		})]
	});
};
// src/customer/menu/question.tsx
var defaultsOf = (group) => preselected(group).map(({ option_id }) => ({
	option_id,
	quantity: 1
}));
var unitsOf = ({ options }, chosen) => chosen.filter(({ option_id: id }) => options.some((option) => option.option_id === id)).reduce((sum, { quantity }) => sum + (quantity ?? 1), 0);
var NONE = "";
var hasDefaults = ({ options }) => options.some((option) => option.default);
var isAnswered = (group, chosen) => {
	const units = unitsOf(group, chosen);
	return units >= group.min && units <= group.max;
};
var hintOf = ({ min, max, free = 0 }) => {
	const given = free > 0 ? ` ${t$2("free_options", { count: free })}` : "";
	if (min === max) return t$2("choose_exactly", { count: min }) + given;
	if (min > 0) return t$2("choose_range", {
		min,
		max
	}) + given;
	return t$2("choose_up_to", { count: max }) + given;
};
var shown = (option) => {
	const isGone = !isThere(option.stock);
	const { amount } = option.price;
	return {
		value: option.option_id,
		text: a("bdi", { children: inWords(option.title) }),
		detail: isGone ? t$2("sold_out") : a(ContentsNote, {
			isOption: true,
			of: contentsOf(option)
		}),
		end: amount > 0 ? `+ ${money(inCurrency(amount))}` : void 0,
		disabled: isGone
	};
};
var Question = ({ group, chosen, isAsked, onChange }) => {
	const own = new Set(group.options.map(({ option_id }) => option_id));
	const others = chosen.filter(({ option_id: id }) => !own.has(id));
	const values = chosen.filter(({ option_id: id }) => own.has(id)).map((one) => one.option_id);
	const common = {
		label: inWords(group.title),
		hint: hintOf(group),
		problem: isAsked && !isAnswered(group, chosen) ? hintOf(group) : void 0,
		options: group.options.map(shown)
	};
	const take = (ids) => onChange([...others, ...ids.map((option_id) => ({
		option_id,
		quantity: 1
	}))]);
	const refusal = group.min === 0 ? [{
		value: NONE,
		text: t$2("none_of_these")
	}] : [];
	const isCounted = group.options.some((option) => (option.max_quantity ?? 1) > 1);
	return a("div", {
		"data-group": group.option_group_id,
		class: "question",
		children: isCounted ? a(Counted, {
			group,
			chosen,
			onChange,
			problem: common.problem
		}) : group.max === 1 && (group.min === 1 || hasDefaults(group)) ? a(OneOf, {
			...common,
			options: [...common.options, ...refusal],
			value: values[0] ?? NONE,
			onChange: (id) => take(id === NONE ? [] : [id])
		}) : a(AnyOf, {
			...common,
			values,
			most: group.max,
			onChange: take
		})
	});
};
var Counted = ({ group, chosen, onChange, problem }) => {
	const units = unitsOf(group, chosen);
	const set = (option_id, quantity) => {
		const others = chosen.filter((one) => one.option_id !== option_id);
		onChange(quantity > 0 ? [...others, {
			option_id,
			quantity
		}] : others);
	};
	return a("fieldset", {
		class: "options",
		children: [
			a("legend", {
				class: "strong",
				children: inWords(group.title)
			}),
			a("p", {
				class: problem ? "problem" : "soft small",
				children: hintOf(group)
			}),
			group.options.map((option) => {
				const { text, detail, end, disabled } = shown(option);
				const now = chosen.find((one) => one.option_id === option.option_id)?.quantity ?? 0;
				const most = Math.min(option.max_quantity ?? 1, now + group.max - units);
				return a("div", {
					class: disabled ? "option soft" : "option",
					children: [
						a("span", {
							class: "grow",
							children: [text, detail && a("span", {
								class: "soft small detail",
								children: detail
							})]
						}),
						end && a("span", {
							class: "number soft",
							children: end
						}),
						!disabled && a(Stepper, {
							name: inWords(option.title),
							value: now,
							most,
							onChange: (quantity) => set(option.option_id, quantity)
						})
					]
				}, option.option_id);
			})
		]
	});
};
// src/customer/menu/dish-sheet.tsx
var NOTE_LETTERS = 200;
var Facts = ({ dish, contents }) => a($, { children: [
	inWords(dish.description) && a("p", {
		class: "soft",
		children: a("bdi", { children: inWords(dish.description) })
	}),
	a("p", {
		class: "small",
		children: [a(ContentsNote, { of: contents }), dish.calories ? t$2("calories", { count: dish.calories }) : null]
	}),
	a("p", {
		class: "side wrap badges",
		children: dietsOf(dish, contents).map((name) => a(Badge, {
			kind: "good",
			children: t$2.find(name) ?? name
		}, name))
	})
] });
var Wishes = ({ note, instead }) => a($, { children: [a(Field, {
	label: t$2("note"),
	optional: true,
	lines: 2,
	value: note,
	maxLength: NOTE_LETTERS,
	placeholder: t$2("note_example")
}), a(OneOf, {
	label: t$2("if_unavailable"),
	value: instead.value,
	options: [
		{
			value: "remove",
			text: t$2("if_remove")
		},
		{
			value: "substitute",
			text: t$2("if_substitute")
		},
		{
			value: "cancel_order",
			text: t$2("if_cancel")
		}
	],
	onChange: (value) => {
		instead.value = value;
	}
})] });
var goTo = (body, { option_group_id: id }) => {
	const question = body?.querySelector(`[data-group="${id}"]`);
	question?.scrollIntoView({
		block: "center",
		behavior: "smooth"
	});
	question?.querySelector("input:enabled, button:enabled")?.focus();
};
var DishSheet = ({ menu, dish, name, onClose, line, place }) => {
	const groups = groupsOf(menu, dish);
	const questions = [...groups].sort((a, b) => Number(b.min > 0) - Number(a.min > 0));
	const chosen = useSignal(line?.options ?? groups.flatMap(defaultsOf));
	const quantity = useSignal(line?.quantity ?? 1);
	const note = useText(line?.note ?? "");
	const instead = useSignal(line?.if_unavailable ?? "remove");
	const isAsked = useSignal(false);
	const body = _(null);
	const why = whyNot(menu, dish, wantedAt());
	const unit = unitOf(menu, dish, chosen.value, wish().fulfilment, wantedAt());
	const price = money(inCurrency(unit * quantity.value));
	const contents = contentsOfLine(menu, {
		dish_id: dish.dish_id,
		options: chosen.value
	});
	const adding = isRisky(contents) ? "add_anyway" : "add_for";
	const add = () => {
		const open = questions.find((group) => !isAnswered(group, chosen.value));
		isAsked.value = open !== void 0;
		if (open) return goTo(body.current, open);
		const wanted = {
			dish_id: dish.dish_id,
			quantity: quantity.value,
			options: chosen.value,
			note: note.value.trim() || void 0,
			if_unavailable: instead.value === "remove" ? void 0 : instead.value
		};
		putLine(menu.restaurant_id, name, wanted, place);
		onClose();
	};
	const foot = why ? a("p", {
		class: "strong grow",
		children: t$2(why)
	}) : a("div", {
		class: "stack grow",
		children: [a(RiskWarning, { of: [contents] }), a("div", {
			class: "side",
			children: [a(Stepper, {
				name: inWords(dish.title),
				value: quantity.value,
				least: 1,
				most: 99,
				onChange: (value) => {
					quantity.value = value;
				}
			}), a(Button, {
				kind: "main",
				wide: true,
				large: true,
				onPress: add,
				children: t$2(line ? "change_for" : adding, { price })
			})]
		})]
	});
	return a(Sheet, {
		title: inWords(dish.title),
		onClose,
		foot,
		head: dish.image && a(Picture, {
			src: sourceOf(dish.image, 640),
			size: "wide"
		}),
		children: a("div", {
			ref: body,
			class: "stack dish-sheet",
			children: [
				a(Facts, {
					dish,
					contents
				}),
				questions.map((group) => a(Question, {
					group,
					chosen: chosen.value,
					isAsked: isAsked.value,
					onChange: (next) => {
						chosen.value = next;
					}
				}, group.option_group_id)),
				a(Wishes, {
					note,
					instead
				})
			]
		})
	});
};
// src/customer/menu/menu.tsx
var MenuPage = ({ id }) => a("div", {
	class: "menu",
	children: [a("div", {
		class: "stack dishes",
		children: [a(Shown, {
			name: restaurantName(id),
			read: readRestaurant(id),
			waiting: null,
			children: (restaurant) => a(About, { restaurant })
		}, restaurantName(id)), a(Shown, {
			name: menuName(id),
			read: readMenu(id),
			children: (menu) => a(Dishes, { menu })
		}, id)]
	}), a(BasketBar, { id })]
});
var sectionsOf = (menu) => {
	const named = new Set(menu.categories.flatMap(({ dish_ids: ids }) => ids));
	const others = menu.dishes.filter(({ dish_id: id }) => !named.has(id));
	const sections = menu.categories.map((category) => ({
		id: category.category_id,
		title: inWords(category.title),
		dishes: category.dish_ids.flatMap((id) => menu.dishes.find((dish) => dish.dish_id === id) ?? [])
	}));
	sections.push({
		id: "more",
		title: t$2("more_to_eat"),
		dishes: others
	});
	return sections.filter(({ dishes }) => dishes.length > 0);
};
var Dishes = ({ menu }) => {
	const open = useSignal(pages.now.peek().query.get("dish") ?? void 0);
	const showAll = useSignal(false);
	const all = sectionsOf(menu);
	const shown = all.map((section) => ({
		...section,
		dishes: section.dishes.filter((one) => isFit(menu, one, avoided()))
	})).filter(({ dishes }) => dishes.length > 0);
	const sections = showAll.value ? all : shown;
	const count = (of) => of.reduce((sum, { dishes }) => sum + dishes.length, 0);
	const hidden = count(all) - count(shown);
	const lacksStatements = avoided().allergens.length > 0 && !contentsOf(...menu.dishes).isStated;
	const dish = menu.dishes.find(({ dish_id }) => dish_id === open.value);
	const name = restaurantOf(menu.restaurant_id).value?.name ?? "";
	y(() => {
		if (dish) document.getElementById(`dish-${dish.dish_id}`)?.scrollIntoView({ block: "center" });
	}, []);
	if (all.length === 0) return a(Empty, {
		icon: "list",
		title: t$2("menu_empty")
	});
	return a($, { children: [
		a(CategoryBar, { sections }),
		hidden > 0 && a("p", {
			class: "side left-out",
			role: "status",
			children: [a("span", {
				class: "grow",
				children: [t$2("dishes_left_out", { count: hidden }), lacksStatements && a("span", {
					class: "small detail",
					children: t$2("not_stated_left_out")
				})]
			}), a(Button, {
				kind: "quiet",
				onPress: () => {
					showAll.value = !showAll.value;
				},
				children: showAll.value ? t$2("hide_again") : t$2("show_all")
			})]
		}),
		sections.map((section) => a("section", {
			id: sectionId(section.id),
			"aria-label": section.title,
			children: [a("h2", { children: a("bdi", { children: section.title }) }), a("ul", {
				class: "dish-rows",
				children: section.dishes.map((one) => a(DishRow, {
					menu,
					dish: one,
					name,
					onOpen: () => {
						open.value = one.dish_id;
					}
				}, one.dish_id))
			})]
		}, section.id)),
		dish && a(DishSheet, {
			menu,
			dish,
			name,
			onClose: () => {
				open.value = void 0;
			}
		}, dish.dish_id)
	] });
};
// src/ui/smaller-photo.ts
var LONGEST_SIDE = 1600;
var QUALITY = .82;
var smallerPhoto = async (file) => {
	const picture = await createImageBitmap(file).catch(() => void 0);
	if (!picture) return void 0;
	const scale = Math.min(1, LONGEST_SIDE / Math.max(picture.width, picture.height));
	const canvas = document.createElement("canvas");
	canvas.width = Math.round(picture.width * scale);
	canvas.height = Math.round(picture.height * scale);
	const context = canvas.getContext("2d");
	if (!context) return void 0;
	context.fillStyle = "#fff";
	context.fillRect(0, 0, canvas.width, canvas.height);
	context.drawImage(picture, 0, 0, canvas.width, canvas.height);
	picture.close();
	return new Promise((resolve) => {
		canvas.toBlob((photo) => resolve(photo ?? void 0), "image/jpeg", QUALITY);
	});
};
// src/ui/photo-input.tsx
var PhotoInput = ({ label, value, onChange, camera }) => {
	const problem = useSignal();
	const shown = useSignal();
	y(() => {
		const address = value && URL.createObjectURL(value);
		shown.value = address;
		return () => address && URL.revokeObjectURL(address);
	}, [value, shown]);
	const take = async (input) => {
		const [file] = input.files ?? [];
		if (!file) return;
		const photo = await smallerPhoto(file);
		problem.value = photo ? void 0 : shared("photo_unreadable");
		if (photo) onChange(photo);
		input.value = "";
	};
	return a("div", {
		class: "photo",
		children: [
			shown.value && a("img", {
				src: shown.value,
				alt: label ?? shared("other_photo")
			}),
			a("label", {
				class: value ? "button" : "take",
				children: [
					a("input", {
						type: "file",
						accept: "image/*",
						capture: camera ? "environment" : void 0,
						onChange: ({ currentTarget }) => take(currentTarget)
					}),
					a(Icon, { name: "camera" }),
					value ? shared("other_photo") : label ?? shared("add_photo")
				]
			}),
			value && a("button", {
				type: "button",
				class: "button quiet",
				onClick: () => onChange(void 0),
				children: shared("remove_photo")
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			})
		]
	});
};
// src/customer/claims.ts
var KINDS$2 = [
	"missing",
	"wrong",
	"quality",
	"allergy",
	"late",
	"never_came"
];
var LATE_MS = 12e5;
var isAboutLines = (kind) => kind !== "late" && kind !== "never_came";
var isLate = ({ promised, timeline }) => {
	const came = timeline.findLast(({ what }) => what === "delivery.delivered");
	return Date.parse(came?.occurred_at ?? came?.at ?? "") > Date.parse(promised.to) + LATE_MS;
};
var kindsFor = (order) => {
	if (order.state !== "completed") return ["never_came"];
	return KINDS$2.filter((kind) => kind !== "late" || isLate(order));
};
var askedFor = ({ receipt }, lines) => lines.reduce((sum, { line, quantity }) => {
	const bought = receipt.lines[line];
	if (!bought) return sum;
	const paid = bought.total.amount - bought.discount.amount;
	return sum + Math.round(paid * quantity / bought.quantity);
}, 0);
// src/customer/order/claim-card.tsx
var KINDS$1 = {
	open: "warm",
	contested: "warm",
	settled: "good",
	refused: "bad"
};
var standing = ({ state, answer_by: until, asked, amount }) => {
	if (state === "open" && until) return t("claim_open", {
		day: day(until),
		time: time(until),
		amount: money(asked)
	});
	if (state === "settled" && amount) return t("claim_settled", { amount: money(amount) });
	return state === "refused" ? t("claim_refused") : t("claim_contested");
};
var ClaimCard = ({ claim, order }) => {
	const { state, kind, lines, answer, decision } = claim;
	const dishes = lines.flatMap(({ line }) => order.receipt.lines[line]?.title ?? []).join(", ");
	return a("section", {
		class: "card stack",
		children: [
			a("div", {
				class: "side",
				children: [a("h2", {
					class: "grow",
					children: t.find(`wrong_${kind}`) ?? kind
				}), a(Badge, {
					kind: KINDS$1[state] ?? "plain",
					children: t.find(`claim_is_${state}`) ?? state
				})]
			}),
			dishes && a("p", {
				class: "soft",
				children: a("bdi", { children: dishes })
			}),
			a("p", { children: standing(claim) }),
			answer && a("p", {
				class: "reply soft",
				children: [
					a("b", { children: [order.restaurant_name, ":"] }),
					" ",
					a("bdi", { children: answer })
				]
			}),
			decision && a("p", {
				class: "reply soft",
				children: a("bdi", { children: decision })
			})
		]
	});
};
// src/customer/order/help.tsx
var HelpPage = ({ id }) => a(Shown, {
	name: `order/${id}`,
	read: () => answer("GET /v1/order/{order_id}", { path: { order_id: id } }),
	children: (order) => isOver(order) ? a(Complain, { order }) : a(WhileItIsOpen, { order })
});
var WhileItIsOpen = ({ order }) => {
	const back = pages.to("order", { id: order.order_id });
	return a("div", {
		class: "column stack",
		children: [a("section", {
			class: "card stack",
			children: [
				a("h2", { children: t(`now_${happeningOf(order)}`) }),
				a("p", { children: t("expected", { window: span(order.promised.from, order.promised.to) }) }),
				a("p", {
					class: "soft",
					children: t("late_rule")
				})
			]
		}), a(Rows, { children: [a(Row, {
			picture: a(Icon, { name: "close" }),
			title: t("cancel_order"),
			detail: t("cancel_hint"),
			href: back
		}), a(Row, {
			picture: a(Icon, { name: "bag" }),
			title: t("after_it_came"),
			detail: t("after_hint")
		})] })]
	});
};
var claimsOf = (id) => contentOf(`claims/${id}`);
var loadClaims = (id) => claimsOf(id).refresh(() => answer("GET /v1/order/{order_id}/claims", { path: { order_id: id } }));
var Complain = ({ order }) => {
	const id = order.order_id;
	y(() => {
		loadClaims(id);
	}, [id]);
	const claims = claimsOf(id).value ?? [];
	const isInTime = openUntil(order).claims(now());
	return a("div", {
		class: "column stack",
		children: [claims.map((claim) => a(ClaimCard, {
			claim,
			order
		}, claim.claim_id)), isInTime ? a(Form, { order }, claims.length) : a("p", {
			class: "card soft",
			children: t("claims_over")
		})]
	});
};
var useClaim = (order) => {
	const problem = useSignal();
	const isBusy = useSignal(false);
	const key = _(drawKey());
	const send = async (kind, lines, text, photo) => {
		if (isBusy.value) return;
		isBusy.value = true;
		problem.value = void 0;
		try {
			const taken = photo && await call("POST /v1/images", {
				query: { private: true },
				body: photo
			});
			const photos = taken && [taken.hash];
			await call("POST /v1/order/{order_id}/claims", {
				path: { order_id: order.order_id },
				body: {
					kind,
					lines,
					photos,
					text: text.trim() || void 0
				},
				key: key.current
			});
			await loadClaims(order.order_id);
		} catch (error) {
			const { text, fields } = explain(error);
			problem.value = fields["/lines"] ? t("claimed_before") : text;
		} finally {
			isBusy.value = false;
		}
	};
	return {
		problem,
		isBusy,
		send
	};
};
var Form = ({ order }) => {
	const kind = useSignal();
	const counts = useSignal({});
	const photo = useSignal();
	const text = useText();
	const { problem, isBusy, send } = useClaim(order);
	const lines = Object.entries(counts.value).filter(([, quantity]) => quantity > 0).map(([line, quantity]) => ({
		line: Number(line),
		quantity
	}));
	const chosen = kind.value;
	const needsLines = chosen !== void 0 && isAboutLines(chosen);
	const submit = (event) => {
		event.preventDefault();
		if (!chosen) problem.value = t("choose_kind");
		else if (needsLines && lines.length === 0) problem.value = t("choose_lines");
		else send(chosen, needsLines ? lines : [], text.value, photo.value);
	};
	return a("form", {
		class: "card stack",
		onSubmit: submit,
		children: [
			a(OneOf, {
				label: t("what_is_wrong"),
				value: chosen,
				options: kindsFor(order).map((value) => ({
					value,
					text: t(`wrong_${value}`)
				})),
				onChange: (value) => {
					kind.value = value;
					problem.value = void 0;
				}
			}),
			chosen === "allergy" && a("p", {
				class: "problem",
				children: t("allergy_hint")
			}),
			needsLines && a(Which, {
				order,
				counts
			}),
			chosen && a($, { children: [
				a(Field, {
					label: t("in_your_words"),
					optional: true,
					lines: 3,
					value: text,
					maxLength: 2e3
				}),
				a(PhotoInput, {
					value: photo.value,
					onChange: (taken) => {
						photo.value = taken;
					}
				}),
				a("p", {
					class: "soft small",
					children: needsLines && lines.length > 0 ? t("claim_next_amount", { amount: money(inCurrency(askedFor(order, lines))) }) : t("claim_next")
				})
			] }),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			}),
			a(Submit, {
				large: true,
				wide: true,
				busy: isBusy.value,
				children: t("send")
			})
		]
	});
};
var Which = ({ order, counts }) => a("fieldset", {
	class: "options",
	children: [a("legend", {
		class: "strong",
		children: t("which_dishes")
	}), order.receipt.lines.map(({ title, quantity }, line) => a("div", {
		class: "option",
		children: [a("span", {
			class: "grow",
			children: [
				quantity,
				" × ",
				a("bdi", { children: title })
			]
		}), a(Stepper, {
			name: title,
			value: counts.value[line] ?? 0,
			most: quantity,
			onChange: (count) => {
				counts.value = {
					...counts.value,
					[line]: count
				};
			}
		})]
	}, `${line}${title}`))]
});
// src/customer/order/cancel.tsx
var REASONS = [
	"customer_changed_mind",
	"too_slow",
	"wrong_address",
	"duplicate"
];
var Cancel = ({ order, overdue, onClose, onChange }) => {
	const cost = useSignal();
	const problem = useSignal();
	const reason = useSignal("customer_changed_mind");
	const path = { order_id: order.order_id };
	y(() => {
		const body = { reason: reason.peek() };
		call("POST /v1/order/{order_id}/cancel", {
			path,
			query: { dry_run: true },
			body
		}).then((bill) => {
			cost.value = bill;
		}).catch((error) => {
			problem.value = explain(error).text;
		});
	}, [
		order.state,
		order.revision,
		overdue
	]);
	const cancel = async () => {
		try {
			await call("POST /v1/order/{order_id}/cancel", {
				path,
				body: { reason: reason.value }
			});
			await onChange();
			onClose();
		} catch (error) {
			problem.value = explain(error).text;
			await onChange();
		}
	};
	const pays = cost.value?.customer_pays;
	const isLate = (cost.value?.fault ?? "customer") !== "customer";
	return a(Sheet, {
		title: t("cancel_order"),
		onClose,
		foot: a($, { children: [a(Button, {
			wide: true,
			onPress: onClose,
			children: t("keep_order")
		}), a(Button, {
			kind: "bad",
			wide: true,
			disabled: !pays,
			onPress: cancel,
			children: t("cancel_order")
		})] }),
		children: [
			pays && a("p", {
				class: "strong",
				role: "status",
				children: pays.amount === 0 ? t(isLate ? "cancel_late" : "cancel_free") : t("cancel_costs", { amount: money(pays) })
			}),
			!pays && !problem.value && a(Skeleton, {
				rows: 1,
				plain: true
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			}),
			a(OneOf, {
				label: t("cancel_why"),
				value: reason.value,
				options: REASONS.map((value) => ({
					value,
					text: t(`because_${value}`)
				})),
				onChange: (value) => {
					reason.value = value;
				}
			})
		]
	});
};
// src/ui/money.tsx
var Money = ({ of }) => a("span", {
	class: "number money",
	children: money(of)
});
var Receipt = ({ lines }) => a("dl", {
	class: "receipt",
	children: lines.map(({ text, detail, amount, total }, at) => a("div", {
		class: total ? "total" : void 0,
		children: [a("dt", { children: [text, detail && a("span", {
			class: "soft small detail",
			children: detail
		})] }), a("dd", { children: a(Money, { of: amount }) })]
	}, at))
});
// src/customer/rated.ts
var NAME = "rated";
var MOST = 30;
var known = y$1();
var all = () => {
	known.value ??= small.read(NAME) ?? [];
	return known.value;
};
var isRated = (order_id) => all().includes(order_id);
var rememberRated = (order_id) => {
	known.value = [order_id, ...all().filter((one) => one !== order_id)].slice(0, MOST);
	small.write(NAME, known.value);
};
// src/customer/receipt.ts
var minus = ({ amount, currency }) => ({
	amount: -amount,
	currency
});
var feesOf = (bill, tip = 0) => {
	const { currency } = bill.total;
	const lines = [
		[t("dishes"), bill.dishes],
		[t("coupon"), minus(bill.discount)],
		[t("delivery"), bill.delivery_fee],
		[t("delivery_discount"), minus(bill.delivery_discount)],
		[t("service_fee"), bill.service_fee],
		[t("small_order_fee"), bill.small_order_fee],
		[t("bag_fee"), bill.bag_fee],
		[t("tax_added"), bill.tax_added],
		[t("tip"), {
			amount: bill.tip.amount + tip,
			currency
		}]
	].filter(([, { amount }]) => amount !== 0).map(([text, amount]) => ({
		text,
		amount
	}));
	lines.push({
		text: t("total"),
		amount: {
			amount: bill.total.amount + tip,
			currency
		},
		total: true
	});
	return lines;
};
var taxesOf = (bill) => bill.taxes.filter(({ tax }) => tax.amount !== 0).map(({ millionths, tax }) => ({
	text: t("tax", { rate: taxRate(millionths) }),
	amount: tax
}));
// src/core/refunds.ts
var refundsOfReceipt = ({ refunds = [], payments = [] }) => refunds.filter(({ state, payment_id: id }) => state !== "failed" && !payments.some((one) => one.tip_for && one.payment_id === id));
// src/customer/order/receipt-sheet.tsx
var ReceiptSheet = ({ order, onClose }) => {
	const { receipt, placed_at: at, address } = order;
	const lines = receipt.lines.map(({ title, quantity, options, total }) => ({
		text: a($, { children: [
			quantity,
			" × ",
			a("bdi", { children: title })
		] }),
		detail: options.map((one) => one.title).join(", ") || void 0,
		amount: total
	}));
	const back = refundsOfReceipt(order).map(({ amount }) => ({
		text: t("refunded"),
		amount: {
			...amount,
			amount: -amount.amount
		}
	}));
	return a(Sheet, {
		title: t("receipt"),
		onClose,
		foot: a(Button, {
			wide: true,
			icon: "print",
			onPress: () => print(),
			children: t("print")
		}),
		children: [
			a("p", {
				class: "soft small",
				children: [
					a("bdi", { children: order.restaurant_name }),
					" · ",
					date(at),
					", ",
					time(at),
					order.number && ` · ${t("order_number", { number: order.number })}`,
					address && a($, { children: [a("br", {}), a("bdi", { children: address.lines })] })
				]
			}),
			a(Receipt, { lines: [...lines, ...feesOf(receipt)] }),
			back.length > 0 && a(Receipt, { lines: back }),
			a("div", {
				class: "small soft",
				children: a(Receipt, { lines: taxesOf(receipt) })
			})
		]
	});
};
// src/core/event-frames.ts
var frameReader = () => {
	let rest = "";
	return (piece) => {
		const text = rest + piece;
		const held = text.endsWith("\r") ? "\r" : "";
		const frames = text.slice(0, text.length - held.length).replace(/\r\n?/g, "\n").split("\n\n");
		rest = (frames.pop() ?? "") + held;
		return frames.map(frame).filter((one) => one.data !== "" || one.id !== void 0);
	};
};
var frame = (text) => {
	const found = {
		type: "message",
		data: ""
	};
	const data = [];
	for (const line of text.split("\n")) {
		const colon = line.indexOf(":");
		const name = colon < 0 ? line : line.slice(0, colon);
		const value = colon < 0 ? "" : line.slice(colon + 1).replace(/^ /, "");
		if (name === "event") found.type = value;
		else if (name === "data") data.push(value);
		else if (name === "id") found.id = value;
	}
	found.data = data.join("\n");
	return found;
};
// src/core/follow.ts
var SILENT_MS = 15e3;
var PAUSE_FIRST_MS = 250;
var PAUSE_LONGEST_MS = 5e3;
var follow$1 = async (route, asked, listener) => {
	const { path, query, signal } = asked;
	const address = pathOf(route, path, query);
	let after;
	for (let misses = 0; !signal.aborted;) {
		const isOver = await readOnce(address, after, signal, listener, (id) => {
			after = id;
			misses = 0;
		});
		if (signal.aborted) return;
		if (isOver === "again") continue;
		listener.onLost?.();
		missed();
		leaveNode();
		const pause = Math.min(PAUSE_FIRST_MS * 2 ** misses++, PAUSE_LONGEST_MS);
		await pauseFor(pause, signal).catch(() => void 0);
	}
};
var readOnce = async (address, after, signal, listener, onId) => {
	if (!listener.whileHidden) await visible(signal);
	const watch = new AbortController();
	const stop = () => watch.abort();
	const hide = () => document.hidden && stop();
	signal.addEventListener("abort", stop);
	if (!listener.whileHidden && typeof document !== "undefined") document.addEventListener("visibilitychange", hide);
	let silence = setTimeout(stop, SILENT_MS);
	try {
		const { response, who } = await openStream(address, after, watch.signal);
		if (!response.ok || !response.body) return await refused(response, who);
		reached();
		listener.onOpen?.();
		const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
		const frames = frameReader();
		for (;;) {
			const { done, value } = await reader.read();
			if (done) return "lost";
			clearTimeout(silence);
			silence = setTimeout(stop, SILENT_MS);
			listener.onAlive?.();
			for (const { type, data, id } of frames(value)) {
				if (id) onId(id);
				if (type === "end") return await ended(JSON.parse(data), who);
				if (type === "resync") return "again";
				if (type === "position") listener.onPosition?.(JSON.parse(data));
				else if (data) listener.onEvent(JSON.parse(data));
			}
		}
	} catch (error) {
		if (error instanceof CallError) throw error;
		return typeof document !== "undefined" && document.hidden && !listener.whileHidden ? "again" : "lost";
	} finally {
		clearTimeout(silence);
		signal.removeEventListener("abort", stop);
		if (typeof document !== "undefined") document.removeEventListener("visibilitychange", hide);
	}
};
var refused = async (response, who) => {
	const problem = await response.json().catch(() => void 0);
	return problem?.code ? ended(problem, who) : "lost";
};
var ended = async (problem, who) => {
	if (await renewed(who, problem.code)) return "again";
	if (problem.retryable) return "lost";
	throw new CallError({
		kind: "refused",
		problem
	});
};
var visible = (signal) => new Promise((resolve) => {
	if (typeof document === "undefined" || !document.hidden || signal.aborted) return resolve();
	const look = () => {
		if (document.hidden && !signal.aborted) return;
		document.removeEventListener("visibilitychange", look);
		signal.removeEventListener("abort", look);
		resolve();
	};
	document.addEventListener("visibilitychange", look);
	signal.addEventListener("abort", look);
});
// src/customer/order/live.ts
var ARRIVAL_MS = 3e4;
var orderOf = (id) => contentOf(`order/${id}`);
var seenOf = ({ position, age_ms: age }) => position ? {
	at: position,
	since: now() - (age ?? 0)
} : void 0;
var useLiveOrder = (id) => {
	const order = orderOf(id);
	const status = contentOf(`status/${id}`);
	const seen = useSignal();
	const path = { order_id: id };
	const readStatus = () => answer("GET /v1/order/{order_id}/status", { path });
	const load = async () => {
		await Promise.all([order.refresh(() => answer("GET /v1/order/{order_id}", { path })), status.refresh(readStatus)]);
		const courier = status.value?.courier;
		seen.value = courier ? seenOf(courier) ?? seen.value : void 0;
	};
	const isEnded = order.value !== void 0 && isOver(order.value);
	y(() => {
		load();
		if (isEnded) {
			loadOrders();
			return;
		}
		const end = new AbortController();
		follow$1("GET /v1/order/{order_id}/stream", {
			path,
			signal: end.signal
		}, {
			onOpen: () => void load(),
			onEvent: () => void load(),
			onPosition: (courier) => {
				seen.value = seenOf(courier) ?? seen.value;
			}
		}).catch(() => void 0);
		const timer = setInterval(() => document.hidden || status.load(readStatus), ARRIVAL_MS);
		return () => {
			end.abort();
			clearInterval(timer);
		};
	}, [id, isEnded]);
	return {
		order,
		status,
		seen,
		load
	};
};
// src/customer/order/pay-again.tsx
var PayAgain = ({ order, payment, onChange }) => {
	if (payment?.state === "action_required" && payment.action_url) return a(Confirm, {
		url: payment.action_url,
		hint: t("confirm_hint"),
		onChange
	});
	if (payment?.state !== "failed") return null;
	return a(AnotherCard, {
		order,
		payment,
		onChange
	});
};
var declineOf = ({ decline }) => t.find(`decline_${decline}`) ?? t("decline_card_declined");
var Confirm = ({ url, hint, waits = false, onChange }) => {
	const problem = useSignal();
	const isBegun = _(waits);
	const isHere = isConfirmedHere(url);
	const confirm = async () => {
		const key = city().value?.payment.public_key ?? "";
		problem.value = void 0;
		problem.value = await confirmPayment(key, url).catch(() => t("card_form_missing"));
		await onChange();
	};
	y(() => {
		if (!isHere || isBegun.current) return;
		isBegun.current = true;
		confirm();
	}, [isHere]);
	return a("section", {
		class: "card stack attention",
		"aria-label": t("confirm_title"),
		children: [
			a("h2", { children: t("confirm_title") }),
			a("p", {
				class: "soft",
				children: hint
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			}),
			isHere ? a(Button, {
				kind: "main",
				wide: true,
				onPress: confirm,
				children: t("confirm")
			}) : a("a", {
				class: "button main wide",
				href: url,
				target: "_blank",
				rel: "noopener",
				children: [a(Icon, { name: "lock" }), t("confirm")]
			})
		]
	});
};
var AnotherCard = ({ order, payment, onChange }) => {
	const wallet = useWallet({
		cash: true,
		named: true
	});
	const problem = useSignal();
	const key = _(drawKey());
	const pay = async () => {
		const means = await wallet.ready();
		const body = means && paymentOf(means);
		if (!(means && body)) return;
		problem.value = void 0;
		saveWhenPaid(order.order_id, means.kind === "new" && means.keep ? means.card : void 0);
		try {
			const path = { order_id: order.order_id };
			await call("POST /v1/order/{order_id}/payment", {
				path,
				body: { payment: body },
				key: key.current
			});
			key.current = drawKey();
			await onChange();
		} catch (error) {
			problem.value = explain(error).text;
			await onChange();
		}
	};
	return a("section", {
		class: "card stack attention",
		"aria-label": t("declined_title"),
		children: [
			a("h2", { children: t("declined_title") }),
			a("p", { children: declineOf(payment) }),
			a(Ways, { wallet }),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			}),
			a(Button, {
				kind: "main",
				large: true,
				wide: true,
				onPress: pay,
				children: t("pay_amount", { amount: money(payment.amount) })
			})
		]
	});
};
// src/customer/order/tips.tsx
var LOOK_MS = 2e3;
var KINDS = {
	paying: "warm",
	confirm: "warm",
	paid: "good",
	unpaid: "bad",
	disputed: "plain"
};
var STAGES = {
	action_required: "confirm",
	captured: "paid",
	failed: "unpaid",
	voiding: "unpaid",
	voided: "unpaid",
	disputed: "disputed",
	lost: "disputed"
};
var stageOf = ({ state }) => STAGES[state] ?? "paying";
var reload = ({ order_id }) => orderOf(order_id).refresh(() => answer("GET /v1/order/{order_id}", { path: { order_id } }));
var explainTip = (error) => {
	if (error instanceof CallError && error.failure.kind === "refused") {
		const { minimum, errors } = error.failure.problem;
		if (typeof minimum === "number") return t("tip_at_least", { amount: money(inCurrency(minimum)) });
		if (errors?.[0]?.pointer === "/tips") return t("tips_used_up");
	}
	return explain(error).text;
};
var useTipping = (order) => {
	const wallet = useWallet({ named: true });
	const open = _({ key: drawKey() });
	const send = async (amount, to) => {
		open.current.means ??= await wallet.ready();
		const { key, means } = open.current;
		const payment = means && paymentOf(means);
		if (!(means && payment)) return false;
		try {
			const { payment_id } = await call("POST /v1/order/{order_id}/tip", {
				path: { order_id: order.order_id },
				body: {
					amount,
					to: to ?? (order.courier_id ? "courier" : "kitchen"),
					payment
				},
				key
			});
			if (means.kind === "new" && means.keep) saveWhenPaid(payment_id, means.card);
		} catch (error) {
			if (isRefused(error)) open.current = { key };
			throw error;
		}
		open.current = { key: drawKey() };
		await reload(order);
		return true;
	};
	return {
		wallet,
		send
	};
};
var Tips = ({ order }) => {
	const tips = (order.payments ?? []).filter(({ tip_for }) => tip_for);
	const isOpen = tips.map(stageOf).some((stage) => stage === "paying" || stage === "confirm");
	y(() => {
		if (!isOpen) return;
		const timer = setInterval(() => document.hidden || reload(order), LOOK_MS);
		return () => clearInterval(timer);
	}, [isOpen, order.order_id]);
	if (tips.length === 0) return null;
	return a("ul", {
		class: "card stack",
		"aria-label": t("tips"),
		children: tips.map((tip) => a(Tip, {
			order,
			tip,
			isLast: tip === tips.at(-1)
		}, tip.payment_id))
	});
};
var Tip = ({ order, tip, isLast }) => {
	const stage = stageOf(tip);
	y(() => {
		if (stage === "paid") savePaidCard(tip.payment_id);
	}, [stage]);
	return a("li", {
		class: "stack",
		children: [
			a("p", {
				class: "side wrap",
				role: "status",
				children: [a("span", {
					class: "grow",
					children: t("tip_of", { amount: money(tip.amount) })
				}), a(Badge, {
					kind: KINDS[stage],
					children: t(`tip_${stage}`)
				})]
			}),
			stage === "confirm" && tip.action_url && a(Confirm, {
				url: tip.action_url,
				hint: t("tip_confirm_hint"),
				waits: !isLast,
				onChange: () => reload(order)
			}),
			stage === "unpaid" && isLast && openUntil(order).tips(now()) && a(TipAgain, {
				order,
				tip
			})
		]
	});
};
var TipAgain = ({ order, tip }) => {
	const { wallet, send } = useTipping(order);
	const problem = useSignal();
	const pay = async () => {
		problem.value = void 0;
		await send(tip.amount.amount, tip.tip_for).catch((error) => {
			problem.value = explainTip(error);
		});
	};
	return a($, { children: [
		a("p", { children: declineOf(tip) }),
		a(Ways, { wallet }),
		problem.value && a("p", {
			class: "problem",
			role: "alert",
			children: [a(Icon, { name: "alert" }), problem.value]
		}),
		a(Button, {
			wide: true,
			onPress: pay,
			children: t("pay_amount", { amount: money(tip.amount) })
		})
	] });
};
// src/customer/order/ended.tsx
var SIGNS = {
	completed: "check",
	no_show: "alert"
};
var reasonOf = ({ reject_reason: rejected, cancel_reason: cancelled }) => (rejected && t.find(`rejected_${rejected}`)) ?? (cancelled && t.find(`cancelled_${cancelled}`)) ?? void 0;
var costOf = (order) => {
	if (order.state === "completed") return void 0;
	const pays = order.bill?.customer_pays;
	return !pays || pays.amount === 0 ? t("pays_nothing") : t("pays", { amount: money(pays) });
};
var IN_VAIN = [
	"closing_early",
	"busy",
	"equipment",
	"other",
	"restaurant_closed",
	"no_courier"
];
var Next = ({ order }) => {
	const can = openUntil(order);
	const why = order.reject_reason ?? order.cancel_reason ?? "";
	const isTooFar = why === "too_far";
	const isInVain = order.state === "expired" || IN_VAIN.includes(why) || isTooFar;
	const canRate = can.rating(now()) || can.tips(now());
	const isDone = isRated(order.order_id);
	const isFirst = !isInVain && !(canRate && !isDone);
	const pickUp = () => {
		wishFor({ fulfilment: "pickup" });
		return orderAgain(order);
	};
	return a($, { children: [
		canRate && a(ButtonLink, {
			kind: isDone ? "plain" : "main",
			large: true,
			wide: true,
			icon: "star",
			href: pages.to("rate", { id: order.order_id }),
			children: isDone ? t("other_stars") : t("how_was_it")
		}),
		isInVain && a(ButtonLink, {
			kind: "main",
			large: true,
			wide: true,
			icon: "search",
			href: pages.to("find"),
			children: t("other_restaurants")
		}),
		isTooFar ? a(Button, {
			large: true,
			wide: true,
			icon: "bag",
			onPress: pickUp,
			children: t("take_pickup")
		}) : a(Button, {
			kind: isFirst ? "main" : "plain",
			large: true,
			wide: true,
			icon: "turn",
			onPress: () => orderAgain(order),
			children: t("same_again")
		})
	] });
};
var Ended = ({ order }) => {
	const isOpen = useSignal(false);
	const happening = happeningOf(order);
	const ended = endedAt(order);
	const path = { id: order.order_id };
	const isGood = order.state === "completed";
	const why = reasonOf(order);
	const cost = costOf(order);
	return a("div", {
		class: "column stack ended",
		children: [
			a("section", {
				class: "stack outcome",
				"aria-label": t("state"),
				children: [
					a("span", {
						class: isGood ? "sign good" : "sign",
						children: a(Icon, { name: SIGNS[order.state] ?? "close" })
					}),
					a("h2", { children: t(`now_${happening}`) }),
					a("p", {
						class: "soft",
						children: [a("bdi", { children: order.restaurant_name }), ended && ` · ${date(ended)}, ${time(ended)}`]
					}),
					why && a("p", { children: why }),
					cost && a("p", {
						class: "strong",
						children: cost
					})
				]
			}),
			a(Tips, { order }),
			a(Next, { order }),
			a("section", {
				class: "card",
				"aria-label": t("receipt"),
				children: [
					a(Receipt, { lines: [...linesOf(order), ...isGood ? feesOf(order.receipt).filter(isNoSum) : []] }),
					a(Refunds, { order }),
					a(Button, {
						kind: "quiet",
						icon: "receipt",
						onPress: () => {
							isOpen.value = true;
						},
						children: t("whole_receipt")
					})
				]
			}),
			a(Rows, { children: a(Row, {
				picture: a(Icon, { name: "help" }),
				title: t("something_wrong"),
				detail: order.claim_ids?.length ? t("claims_made") : void 0,
				href: pages.to("help", path)
			}) }),
			isOpen.value && a(ReceiptSheet, {
				order,
				onClose: () => {
					isOpen.value = false;
				}
			})
		]
	});
};
var isNoSum = ({ text }) => text !== t("dishes");
var linesOf = ({ receipt }) => receipt.lines.map(({ title, quantity, total }) => ({
	text: a($, { children: [
		quantity,
		" × ",
		a("bdi", { children: title })
	] }),
	amount: total
}));
var Refunds = ({ order: { refunds = [] } }) => a("ul", {
	class: "stack refunds",
	children: refunds.map(({ refund_id: id, amount, state }) => a("li", {
		class: "side",
		children: [a("span", {
			class: "grow",
			children: t("refund", { amount: money(amount) })
		}), a(Badge, {
			kind: state === "done" ? "good" : state === "failed" ? "bad" : "warm",
			children: t.find(`refund_${state}`) ?? state
		})]
	}, id))
});
// src/customer/order/now.tsx
var TICK_MS = 5e3;
var Ago = ({ since }) => {
	const tick = useSignal(0);
	y(() => {
		const timer = setInterval(() => {
			tick.value++;
		}, TICK_MS);
		return () => clearInterval(timer);
	}, [tick]);
	return a("span", { children: t("seen_ago", { ago: ago(since) }) }, tick.value);
};
var sentenceOf = (happening, status) => {
	const name = status?.courier?.first_name;
	if (name && (happening === "on_the_way" || happening === "at_door" || happening === "at_kitchen")) return t(`named_${happening}`, { name });
	return t(`now_${happening}`);
};
var Now = ({ order, status, seen }) => {
	const happening = happeningOf(order);
	const sentence = sentenceOf(happening, status);
	const isFirst = _(true);
	y(() => {
		if (!isFirst.current) announce(sentence);
		isFirst.current = false;
	}, [sentence]);
	const window = status?.arrival ?? status?.eta ?? order.promised;
	const left = happening === "at_door" ? void 0 : minutesLeft(status?.arrival, now());
	const isLater = day(window.from) !== day(Date.now());
	return a("section", {
		class: "now stack",
		"aria-label": t("state"),
		children: [
			a("p", {
				class: "soft small",
				children: [order.number && `${t("order_number", { number: order.number })} · `, a("bdi", { children: order.restaurant_name })]
			}),
			a("p", {
				class: "window number",
				children: [
					isLater && a("span", {
						class: "day",
						children: [day(window.from), " "]
					}),
					happening === "at_door" ? t("step_door") : span(window.from, window.to),
					left && a("span", {
						class: "left soft",
						children: [" ", t("in_about", { minutes: minutes(left) })]
					})
				]
			}),
			a("p", { children: [
				a("b", { children: sentence }),
				" ",
				seen && a("span", {
					class: "soft small seen",
					children: a(Ago, { since: seen.since })
				})
			] }),
			a(Steps, {
				order,
				happening
			})
		]
	});
};
var Steps = ({ order, happening }) => {
	const steps = order.fulfilment === "pickup" ? PICKUP_STEPS : STEPS$1;
	const at = stepOf(happening);
	return a("ol", {
		class: "steps",
		children: steps.map((step, place) => {
			const isDone = at !== void 0 && place < at;
			const isNow = place === at;
			return a("li", {
				class: isDone ? "done" : isNow ? "under-way" : void 0,
				"aria-current": isNow ? "step" : void 0,
				children: [t(`step_${step}`), isDone && a("span", {
					class: "heard",
					children: [
						" (",
						t("done"),
						")"
					]
				})]
			}, step);
		})
	});
};
var EARTH_M = 40075017;
var spotOf = ({ lat, lng }) => {
	const sine = Math.sin(lat * Math.PI / 180);
	return [(lng + 180) / 360, .5 - Math.log((1 + sine) / (1 - sine)) / (4 * Math.PI)];
};
var placeOf = ([x, y]) => {
	return {
		lat: Math.atan(Math.sinh((.5 - y) * 2 * Math.PI)) * 180 / Math.PI,
		lng: x * 360 - 180
	};
};
var metresPerPixel = (y, zoom) => {
	const { lat } = placeOf([0, y]);
	return EARTH_M * Math.cos(lat * Math.PI / 180) / (256 * 2 ** zoom);
};
var scaleOf = (y, zoom, widest = 110) => {
	const pixel = metresPerPixel(y, zoom);
	const zeros = 10 ** Math.floor(Math.log10(pixel * widest));
	const metres = ([
		5,
		2,
		1
	].find((step) => step * zeros <= pixel * widest) ?? 1) * zeros;
	return {
		metres,
		width: metres / pixel
	};
};
// src/map/areas.ts
var pointsOf = (corners, around) => {
	const [left, top] = spotOf(around);
	return corners.map((corner) => {
		const [x, y] = spotOf(corner);
		return `${x - left},${y - top}`;
	}).join(" ");
};
// src/map/gestures.ts
var STEP$1 = 80;
var KEYS = {
	ArrowLeft: [STEP$1, 0],
	ArrowRight: [-80, 0],
	ArrowUp: [0, STEP$1],
	ArrowDown: [0, -80]
};
var listen = (element, { move, zoom }, signal) => {
	const fingers = new Map();
	const at = (event) => {
		const { left, top } = element.getBoundingClientRect();
		return [event.clientX - left, event.clientY - top];
	};
	const spread = () => {
		const [[ax, ay], [bx, by]] = [...fingers.values()];
		return {
			wide: Math.hypot(ax - bx, ay - by),
			x: (ax + bx) / 2,
			y: (ay + by) / 2
		};
	};
	const isControl = ({ target }) => target instanceof Element && target.closest("a, button") !== null;
	const down = (event) => {
		if (isControl(event)) return;
		element.setPointerCapture(event.pointerId);
		fingers.set(event.pointerId, at(event));
	};
	const slide = (event) => {
		const before = fingers.get(event.pointerId);
		if (!before) return;
		const were = fingers.size === 2 ? spread() : void 0;
		const [x, y] = at(event);
		fingers.set(event.pointerId, [x, y]);
		if (!were) return fingers.size === 1 ? move(x - before[0], y - before[1]) : void 0;
		const are = spread();
		move(are.x - were.x, are.y - were.y);
		zoom(Math.log2(are.wide / Math.max(were.wide, 1)), are.x, are.y);
	};
	const up = (event) => {
		fingers.delete(event.pointerId);
	};
	const turn = (event) => {
		event.preventDefault();
		zoom(Math.max(-1, Math.min(1, -event.deltaY / (event.ctrlKey ? 100 : 300))), ...at(event));
	};
	const press = (event) => {
		if (event.ctrlKey || event.metaKey || event.target !== element) return;
		const step = KEYS[event.key];
		if (step) move(...step);
		else if (event.key === "+" || event.key === "=") zoom(1);
		else if (event.key === "-") zoom(-1);
		else return;
		event.preventDefault();
	};
	element.addEventListener("pointerdown", down, { signal });
	element.addEventListener("pointermove", slide, { signal });
	element.addEventListener("pointerup", up, { signal });
	element.addEventListener("pointercancel", up, { signal });
	element.addEventListener("dblclick", (event) => isControl(event) || zoom(1, ...at(event)), { signal });
	element.addEventListener("wheel", turn, {
		passive: false,
		signal
	});
	element.addEventListener("keydown", press, { signal });
};
// src/map/painter.ts
var INKS = [
	"land",
	"green",
	"sand",
	"water",
	"house",
	"road",
	"main",
	"edge",
	"path",
	"rail",
	"text",
	"halo",
	"route"
];
var ROADS = [
	[
		"r5",
		1.6,
		15,
		"path"
	],
	[
		"r4",
		7,
		13.2,
		"road"
	],
	[
		"r3",
		9.5,
		12,
		"road"
	],
	[
		"r2",
		11.5,
		0,
		"main"
	],
	[
		"r1",
		14,
		0,
		"main"
	]
];
var inksOf = (element) => {
	const style = getComputedStyle(element);
	const probe = document.createElement("i");
	element.append(probe);
	const inks = INKS.map((name) => {
		probe.style.color = style.getPropertyValue(`--map-${name}`);
		return [name, getComputedStyle(probe).color];
	});
	probe.remove();
	return Object.fromEntries(inks);
};
var paint = (context, view, ground, inks) => {
	const pieces = piecesOf(view, ground);
	const grown = 2 ** ((view.zoom - 16) * .85);
	const each = (kind, act) => {
		for (const { tile, x, y, scale, clip } of pieces) {
			const path = tile.shapes[kind];
			if (!path) continue;
			context.save();
			context.beginPath();
			context.rect(clip[0] - .3, clip[1] - .3, clip[2] + .6, clip[2] + .6);
			context.clip();
			context.translate(x, y);
			context.scale(scale, scale);
			act(path, scale);
			context.restore();
		}
	};
	const fill = (kind, ink) => {
		context.fillStyle = ink;
		each(kind, (path) => context.fill(path));
	};
	const stroke = (kind, ink, width) => {
		context.strokeStyle = ink;
		context.lineCap = "round";
		context.lineJoin = "round";
		each(kind, (path, scale) => {
			context.lineWidth = width / scale;
			context.stroke(path);
		});
	};
	fill("s", inks.sand);
	fill("g", inks.green);
	fill("w", inks.water);
	if (view.zoom > 15) fill("b", inks.house);
	stroke("t", inks.rail, Math.max(.8, 1.8 * grown));
	const roads = ROADS.filter(([, , from]) => view.zoom >= from);
	const widthOf = (width) => Math.max(width > 8 ? 1.4 : .8, width * grown);
	for (const [kind, width] of roads) if (view.zoom > 13.5 && kind !== "r5") stroke(kind, inks.edge, widthOf(width) + 1.5);
	for (const [kind, width, , ink] of roads) stroke(kind, inks[ink], widthOf(width));
	write(context, view, pieces, inks);
};
var piecesOf = ({ x, y, zoom, width, height }, ground) => {
	const level = ground.levelAt(zoom);
	const world = 256 * 2 ** zoom;
	const side = world / 2 ** level;
	const [left, top] = [x * world - width / 2, y * world - height / 2];
	const pieces = [];
	for (let i = Math.floor(left / side); i * side < left + width; i++) for (let j = Math.floor(top / side); j * side < top + height; j++) {
		const [atX, atY] = [i * side - left, j * side - top];
		const clip = [
			atX,
			atY,
			side
		];
		const tile = ground.at(level, i, j);
		if (tile) pieces.push({
			tile,
			x: atX,
			y: atY,
			scale: side / UNITS,
			clip
		});
		const up = tile ? void 0 : ground.coarser(level, i, j);
		if (up) {
			const corner = {
				x: atX - i % up.by * side,
				y: atY - j % up.by * side
			};
			pieces.push({
				tile: up.tile,
				...corner,
				scale: side * up.by / UNITS,
				clip
			});
		}
	}
	return pieces;
};
var APART = 260;
var write = (context, { width, height }, pieces, inks) => {
	const taken = [];
	const said = new Map();
	const names = pieces.flatMap(({ tile, x, y, scale }) => tile.labels.map(([text, rank, atX, atY, angle, length]) => ({
		text,
		rank,
		x: x + atX * scale,
		y: y + atY * scale,
		angle: angle * Math.PI / 180,
		room: length * scale
	})));
	context.textAlign = "center";
	context.textBaseline = "middle";
	context.lineJoin = "round";
	context.strokeStyle = inks.halo;
	context.fillStyle = inks.text;
	for (const name of names.sort((a, b) => a.rank - b.rank || b.room - a.room)) {
		if (name.x < 0 || name.y < 0 || name.x > width || name.y > height) continue;
		const size = name.rank < 1 ? 13.5 : name.rank < 3 ? 12.5 : 11.5;
		context.font = `${name.rank < 1 ? 700 : 550} ${size}px system-ui, sans-serif`;
		const long = context.measureText(name.text).width;
		if (long > name.room * 1.15) continue;
		const steps = Math.ceil(long / size);
		const places = Array.from({ length: steps + 1 }, (_, step) => {
			const along = (step / steps - .5) * long;
			return [name.x + Math.cos(name.angle) * along, name.y + Math.sin(name.angle) * along];
		});
		const isClose = ([x, y]) => taken.some(([u, v]) => Math.abs(x - u) < size * 1.4 && Math.abs(y - v) < size * 1.4);
		const before = said.get(name.text) ?? [];
		if (before.some(([x, y]) => Math.hypot(x - name.x, y - name.y) < APART) || places.some(isClose)) continue;
		taken.push(...places);
		said.set(name.text, [...before, [name.x, name.y]]);
		context.save();
		context.translate(name.x, name.y);
		context.rotate(name.angle);
		context.lineWidth = 3;
		context.strokeText(name.text, 0, 0);
		context.fillText(name.text, 0, 0);
		context.restore();
	}
};
// src/map/city-map.ts
var EDGE = .3;
var REST_MS$1 = 90;
var LEAST_ZOOM = 10;
var MOST_ZOOM = 18;
var CLOSE_ZOOM = 16;
var clamp = (value, least, most) => Math.min(most, Math.max(least, value));
var CityMap = class {
	#host;
	#ground;
	#canvas = document.createElement("canvas");
	#end = new AbortController();
	#onScale;
	#sizes;
	#inks;
	#x = 0;
	#y = 0;
	#zoom = 15;
	#width = 0;
	#height = 0;
	#edge = 0;
	#painted = {
		x: 0,
		y: 0,
		zoom: 15
	};
	#frame;
	#rest;
	#route = [];
	#pins = [];
	#cover;
	#fitted;
	constructor(host, ground, onScale) {
		this.#host = host;
		this.#onScale = onScale;
		this.#ground = ground;
		ground?.listen(() => this.#draw(), this.#end.signal);
		this.#canvas.setAttribute("aria-hidden", "true");
		host.prepend(this.#canvas);
		this.#inks = inksOf(host);
		const restyle = () => {
			this.#inks = inksOf(host);
			this.#draw();
		};
		const { signal } = this.#end;
		matchMedia("(prefers-color-scheme: dark)").addEventListener("change", restyle, { signal });
		this.#sizes = new ResizeObserver(() => this.#resize());
		this.#sizes.observe(host);
		this.#resize();
	}
	letMove(onMove) {
		const moved = () => {
			this.#fitted = void 0;
			onMove?.(placeOf([this.#x, this.#y]));
		};
		const move = (x, y) => {
			this.#move(x, y);
			moved();
		};
		const zoom = (by, x, y) => {
			this.zoomBy(by, x, y);
			moved();
		};
		listen(this.#host, {
			move,
			zoom
		}, this.#end.signal);
	}
	fit(places, room) {
		this.#fitted = {
			places,
			room
		};
		const spots = places.map(spotOf);
		if (spots.length === 0 || this.#width === 0) return;
		const xs = spots.map(([x]) => x);
		const ys = spots.map(([, y]) => y);
		const [left, right] = [Math.min(...xs), Math.max(...xs)];
		const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
		const wide = Math.max(this.#width - room.left - room.right, 40) / Math.max(right - left, 1e-9);
		const high = Math.max(this.#height - room.top - room.bottom, 40) / Math.max(bottom - top, 1e-9);
		this.#zoom = clamp(Math.log2(Math.min(wide, high) / 256), LEAST_ZOOM, CLOSE_ZOOM);
		const world = 256 * 2 ** this.#zoom;
		this.#x = (left + right) / 2 + (room.right - room.left) / 2 / world;
		this.#y = (top + bottom) / 2 + (room.bottom - room.top) / 2 / world;
		this.#draw();
	}
	pin(pins) {
		const known = new Set(this.#pins.map(({ element }) => element));
		this.#pins = pins.map(({ element, at }) => ({
			element,
			spot: spotOf(at)
		}));
		for (const { element, byHand } of pins) {
			const glides = known.has(element) && !byHand;
			element.style.transition = glides ? "transform 1s linear" : "none";
		}
		this.#place();
	}
	cover(element, around) {
		this.#cover = {
			element,
			spot: spotOf(around)
		};
		this.#place();
	}
	placeAt(x, y) {
		const world = 256 * 2 ** this.#zoom;
		return placeOf([this.#x + (x - this.#width / 2) / world, this.#y + (y - this.#height / 2) / world]);
	}
	line(places) {
		this.#route = places.map(spotOf);
		this.#draw();
	}
	zoomBy(by, x = this.#width / 2, y = this.#height / 2) {
		const before = 256 * 2 ** this.#zoom;
		this.#zoom = clamp(this.#zoom + by, LEAST_ZOOM, MOST_ZOOM);
		const after = 256 * 2 ** this.#zoom;
		this.#x += (x - this.#width / 2) * (1 / before - 1 / after);
		this.#y += (y - this.#height / 2) * (1 / before - 1 / after);
		this.#shift();
	}
	close() {
		this.#end.abort();
		this.#sizes.disconnect();
		clearTimeout(this.#rest);
		if (this.#frame !== void 0) cancelAnimationFrame(this.#frame);
		this.#canvas.remove();
	}
	#move(x, y) {
		const world = 256 * 2 ** this.#zoom;
		this.#x -= x / world;
		this.#y = clamp(this.#y - y / world, 0, 1);
		this.#shift();
	}
	#resize() {
		this.#width = this.#host.clientWidth;
		this.#height = this.#host.clientHeight;
		this.#edge = Math.round(Math.min(this.#width, this.#height) * EDGE);
		if (this.#fitted) this.fit(this.#fitted.places, this.#fitted.room);
		this.#draw();
	}
	#draw() {
		this.#frame ??= requestAnimationFrame(() => {
			this.#frame = void 0;
			this.#paint();
			this.#place("none");
		});
	}
	#shift() {
		const world = 256 * 2 ** this.#zoom;
		const scale = 2 ** (this.#zoom - this.#painted.zoom);
		const x = (this.#painted.x - this.#x) * world;
		const y = (this.#painted.y - this.#y) * world;
		this.#canvas.style.transform = `translate(${x}px, ${y}px) scale(${scale})`;
		this.#place("none");
		clearTimeout(this.#rest);
		if (Math.max(Math.abs(x), Math.abs(y)) > this.#edge * .9 || scale < .8 || scale > 2.5) this.#draw();
		else this.#rest = setTimeout(() => this.#draw(), REST_MS$1);
	}
	#place(glide) {
		const world = 256 * 2 ** this.#zoom;
		for (const { element, spot } of this.#pins) {
			const x = (spot[0] - this.#x) * world + this.#width / 2;
			const y = (spot[1] - this.#y) * world + this.#height / 2;
			if (glide) element.style.transition = glide;
			element.style.transform = `translate(${x}px, ${y}px)`;
		}
		if (!this.#cover) return;
		const { element, spot } = this.#cover;
		const x = (spot[0] - this.#x) * world + this.#width / 2;
		const y = (spot[1] - this.#y) * world + this.#height / 2;
		element.style.transform = `translate(${x}px, ${y}px) scale(${world})`;
	}
	#paint() {
		const sharp = Math.min(devicePixelRatio, 2);
		const width = this.#width + 2 * this.#edge;
		const height = this.#height + 2 * this.#edge;
		const context = this.#canvas.getContext("2d", { alpha: false });
		if (!context || this.#width === 0) return;
		this.#canvas.width = width * sharp;
		this.#canvas.height = height * sharp;
		const { style } = this.#canvas;
		style.width = `${width}px`;
		style.height = `${height}px`;
		style.inset = `${-this.#edge}px auto auto ${-this.#edge}px`;
		style.transform = "";
		this.#painted = {
			x: this.#x,
			y: this.#y,
			zoom: this.#zoom
		};
		context.setTransform(sharp, 0, 0, sharp, 0, 0);
		context.fillStyle = this.#inks.land;
		context.fillRect(0, 0, width, height);
		const view = {
			...this.#painted,
			width,
			height
		};
		if (this.#x === 0 && this.#y === 0) return;
		if (this.#ground) paint(context, view, this.#ground, this.#inks);
		else this.#rule(context, width, height);
		this.#drawRoute(context, width, height);
		const { metres, width: line } = scaleOf(this.#y, this.#zoom);
		this.#onScale(metres, line);
	}
	#rule(context, width, height) {
		const step = scaleOf(this.#y, this.#zoom).metres / metresPerPixel(this.#y, this.#zoom);
		const world = 256 * 2 ** this.#zoom;
		context.strokeStyle = this.#inks.edge;
		context.lineWidth = .5;
		context.beginPath();
		for (let x = -((this.#x * world - width / 2) % step); x < width; x += step) {
			context.moveTo(x, 0);
			context.lineTo(x, height);
		}
		for (let y = -((this.#y * world - height / 2) % step); y < height; y += step) {
			context.moveTo(0, y);
			context.lineTo(width, y);
		}
		context.stroke();
	}
	#drawRoute(context, width, height) {
		const world = 256 * 2 ** this.#zoom;
		context.beginPath();
		for (const [x, y] of this.#route) context.lineTo((x - this.#x) * world + width / 2, (y - this.#y) * world + height / 2);
		context.lineCap = "round";
		context.lineJoin = "round";
		for (const [ink, wide] of [[this.#inks.halo, 8], [this.#inks.route, 5]]) {
			context.strokeStyle = ink;
			context.lineWidth = wide;
			context.stroke();
		}
	}
};
// src/ui/map-view.tsx
var STILL_PX = 5;
var ROOM$1 = {
	top: 64,
	right: 48,
	bottom: 56,
	left: 48
};
var MapView = (props) => {
	const { label, pins, line, room, still, areas = [], onPlace, children } = props;
	const host = _(null);
	const map = _(null);
	const isMoved = _(false);
	const cover = _(null);
	const pressed = _({
		x: 0,
		y: 0
	});
	const onMove = _(props.onMove);
	onMove.current = props.onMove;
	const scale = useSignal({
		metres: 0,
		width: 0
	});
	const own = ground.value;
	y(() => {
		if (!host.current) return;
		const showScale = (metres, width) => {
			scale.value = {
				metres,
				width
			};
		};
		const made = new CityMap(host.current, own, showScale);
		map.current = made;
		isMoved.current = false;
		if (!still) made.letMove((middle) => {
			isMoved.current = true;
			onMove.current?.(middle);
		});
		return () => made.close();
	}, [
		own,
		still,
		scale
	]);
	const fit = props.fit ?? pins.map(({ at }) => at);
	const toFit = JSON.stringify(fit);
	y(() => {
		if (!isMoved.current) map.current?.fit(JSON.parse(toFit), {
			...ROOM$1,
			...room
		});
	}, [
		toFit,
		own,
		room
	]);
	const toDraw = JSON.stringify(line ?? []);
	y(() => map.current?.line(JSON.parse(toDraw)), [toDraw, own]);
	y(() => {
		const elements = host.current?.querySelectorAll(".pin") ?? [];
		map.current?.pin([...elements].flatMap((element, place) => {
			const at = pins[place]?.at;
			return at ? [{
				element,
				at,
				byHand: pins[place]?.onMove !== void 0
			}] : [];
		}));
	});
	const around = areas[0]?.corners[0];
	y(() => {
		if (cover.current && around) map.current?.cover(cover.current, around);
	});
	const placeAt = (x, y) => {
		const corner = host.current?.getBoundingClientRect();
		return map.current?.placeAt(x - (corner?.left ?? 0), y - (corner?.top ?? 0));
	};
	const press = (event) => {
		const { x, y } = pressed.current;
		const isStill = Math.hypot(event.clientX - x, event.clientY - y) < STILL_PX;
		const at = placeAt(event.clientX, event.clientY);
		const isGround = event.target instanceof Element && !event.target.closest("button");
		if (at && isStill && isGround && event.detail < 2) onPlace?.(at);
	};
	const zoom = (by) => () => map.current?.zoomBy(by);
	return a("section", {
		class: still ? "map still" : "map",
		"aria-label": label,
		children: [
			a("div", {
				ref: host,
				class: onPlace ? "ground pressed" : "ground",
				tabIndex: still ? void 0 : 0,
				role: "group",
				"aria-label": shared("map_keys"),
				onPointerDown: ({ clientX: x, clientY: y }) => {
					pressed.current = {
						x,
						y
					};
				},
				onClick: onPlace && press,
				children: [around && a("svg", {
					class: "areas",
					"aria-hidden": "true",
					children: a("g", {
						ref: cover,
						children: areas.map(({ name, corners, chosen }) => a("polygon", {
							points: pointsOf(corners, around),
							class: chosen ? "chosen" : void 0
						}, name))
					})
				}), pins.map((pin) => a(PinSign, {
					...pin,
					placeAt
				}, pin.name))]
			}),
			a("p", {
				class: "scale number",
				"aria-hidden": "true",
				style: { width: `${scale.value.width}px` },
				children: distance(scale.value.metres)
			}),
			own && a("p", {
				class: "credit",
				children: own.attribution
			}),
			!still && a("div", {
				class: "zoom",
				children: [a("button", {
					type: "button",
					"aria-label": shared("zoom_in"),
					onClick: zoom(1),
					children: a(Icon, { name: "add" })
				}), a("button", {
					type: "button",
					"aria-label": shared("zoom_out"),
					onClick: zoom(-1),
					children: a(Icon, { name: "less" })
				})]
			}),
			children
		]
	});
};
var STEPS = {
	ArrowLeft: [-1, 0],
	ArrowRight: [1, 0],
	ArrowUp: [0, -1],
	ArrowDown: [0, 1]
};
var STEP_PX = 12;
var moves = ({ onMove, placeAt }) => {
	if (!onMove) return void 0;
	const move = (x, y) => {
		const to = placeAt(x, y);
		if (to) onMove(to);
	};
	return {
		onPointerDown: ({ currentTarget, pointerId }) => currentTarget.setPointerCapture(pointerId),
		onPointerMove: (event) => {
			if (event.currentTarget.hasPointerCapture(event.pointerId)) move(event.clientX, event.clientY);
		},
		onKeyDown: (event) => {
			const step = STEPS[event.key];
			if (!step) return;
			event.preventDefault();
			const { left, top, width, height } = event.currentTarget.getBoundingClientRect();
			const pixels = event.shiftKey ? 1 : STEP_PX;
			move(left + width / 2 + step[0] * pixels, top + height / 2 + step[1] * pixels);
		}
	};
};
var PinSign = (pin) => {
	const { label, icon, mark, kind = "plain", onPress, onMove, inList } = pin;
	const sign = mark ?? (icon && !kind.startsWith("dot") ? a(Icon, { name: icon }) : null);
	return a("div", {
		class: "pin",
		children: onPress || onMove ? a("button", {
			type: "button",
			class: `sign ${kind}`,
			"aria-label": label,
			title: label,
			tabIndex: inList ? -1 : void 0,
			onClick: onPress,
			...moves(pin),
			children: sign
		}) : a("span", {
			class: `sign ${kind}`,
			role: "img",
			"aria-label": label,
			children: sign
		})
	});
};
// src/customer/order/order-map.tsx
var OrderMap = ({ order, courier, seen }) => {
	const id = order.restaurant_id;
	const restaurant = useContent(`restaurant/${id}/`, () => answer("GET /v1/restaurants/{id}", { path: { id } })).value;
	const pins = [];
	if (restaurant) pins.push({
		name: "kitchen",
		at: restaurant.position,
		label: restaurant.name,
		icon: "pot"
	});
	if (order.address) {
		const at = order.address.point;
		pins.push({
			name: "door",
			at,
			label: t("your_door"),
			icon: "home",
			kind: "good"
		});
	}
	if (seen) {
		const label = courier ?? t("courier");
		pins.push({
			name: "courier",
			at: seen.at,
			label,
			icon: "bike",
			kind: "warm"
		});
	}
	return a(MapView, {
		label: t("map"),
		pins,
		room: ROOM
	});
};
var ROOM = {
	top: 40,
	bottom: 80
};
// src/ui/countdown.tsx
var Countdown = ({ until, urgent_s = 30, onEnd }) => {
	const end = new Date(until).getTime();
	const left = useSignal((end - now()) / 1e3);
	y(() => {
		let timer;
		const tick = () => {
			left.value = (end - now()) / 1e3;
			if (left.value <= 0) return onEnd?.();
			timer = setTimeout(tick, left.value * 1e3 % 1e3 || 1e3);
		};
		tick();
		return () => clearTimeout(timer);
	}, [end]);
	return a("time", {
		class: left.value <= urgent_s ? "countdown number urgent" : "countdown number",
		dateTime: new Date(end).toISOString(),
		title: time(end),
		children: countdown(left.value)
	});
};
// src/customer/order/proposal.tsx
var useContents = (id, { instead, new_allergens: added }) => {
	const menu = useContent(menuName(id), readMenu(id)).value;
	if (!instead) return void 0;
	const contents = menu ? contentsOfLine(menu, instead, instead) : contentsOf(instead);
	const named = added.filter((one) => !contents.declared.includes(one));
	return {
		...contents,
		named: [...new Set([...contents.named, ...named])]
	};
};
var Proposal = ({ order, proposal, onChange }) => {
	const problem = useSignal();
	const { line, instead, new_allergens: allergens, answer_by: until, revision } = proposal;
	const before = order.receipt.lines[line];
	const contents = useContents(order.restaurant_id, proposal);
	const isAdvised = contents && !isRisky(contents);
	const answer = (answer) => async () => {
		try {
			await call("POST /v1/order/{order_id}/substitution", {
				path: { order_id: order.order_id },
				body: {
					answer,
					revision
				}
			});
		} catch (error) {
			problem.value = explain(error).text;
		}
		await onChange();
	};
	const dish = before?.title ?? "";
	const isFewer = instead?.dish_id === before?.dish_id;
	return a("section", {
		class: "card stack attention",
		"aria-label": t("proposal"),
		children: [
			a("div", {
				class: "side",
				children: [a("h2", {
					class: "grow",
					children: t("proposal_title", { dish })
				}), a(Countdown, {
					until,
					urgent_s: 60,
					onEnd: onChange
				})]
			}),
			instead && a("p", { children: [
				isFewer ? t("proposal_fewer") : t("proposal_instead"),
				" ",
				a("b", { children: [
					instead.quantity,
					" × ",
					a("bdi", { children: instead.title })
				] }),
				" ",
				"· ",
				money(instead.total),
				a("bdi", {
					class: "small detail",
					children: instead.options.map(({ title }) => title).join(", ")
				}),
				contents && a(ContentsNote, { of: contents })
			] }),
			allergens.length > 0 && a("p", {
				class: "problem",
				children: [a(Icon, { name: "alert" }), t("new_allergens", { allergens: list(allergenWords(allergens)) })]
			}),
			contents && a(RiskWarning, { of: [contents] }),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: problem.value
			}),
			a("div", {
				class: "stack",
				children: [
					instead && a(Button, {
						kind: isAdvised ? "main" : "plain",
						wide: true,
						onPress: answer("accept"),
						children: t("take_it")
					}),
					a(Button, {
						kind: isAdvised ? "plain" : "main",
						wide: true,
						onPress: answer("cancel_line"),
						children: t("leave_it_out", { amount: before ? money(before.total) : "" })
					}),
					a(Button, {
						kind: "quiet",
						wide: true,
						onPress: answer("cancel_order"),
						children: t("cancel_all")
					})
				]
			})
		]
	});
};
// src/customer/order/order.tsx
var PAID = [
	"authorized",
	"capturing",
	"captured"
];
var OrderPage = ({ id }) => {
	const live = useLiveOrder(id);
	const { order, status, load } = live;
	const { value, error, at } = order;
	const isPaid = PAID.includes(value?.payment_state ?? "");
	y(() => {
		if (isPaid) savePaidCard(id);
	}, [isPaid, id]);
	return a(Loaded, {
		value,
		at,
		problem: error === void 0 ? void 0 : explain(error).text,
		onRetry: load,
		children: (known) => isOver(known) ? a(Ended, { order: known }) : a(UnderWay, {
			order: known,
			status: status.value,
			live
		})
	});
};
var UnderWay = ({ order, status, live }) => {
	const sheet = useSignal();
	const close = () => {
		sheet.value = void 0;
	};
	const happening = happeningOf(order);
	const seen = isCarried(order) ? live.seen.value : void 0;
	const isPaying = happening === "confirm" || happening === "declined" || happening === "paying";
	return a("div", {
		class: "follow",
		children: [a(OrderMap, {
			order,
			courier: status?.courier?.first_name,
			seen
		}), a("div", {
			class: "panel stack",
			children: [
				a(Now, {
					order,
					status,
					seen
				}),
				isPaying && a(PayAgain, {
					order,
					payment: status?.payment ?? order.payments?.at(-1),
					onChange: live.load
				}, status?.payment?.payment_id),
				order.substitution && a(Proposal, {
					order,
					proposal: order.substitution,
					onChange: live.load
				}, order.substitution.revision),
				a(Pin, { order }),
				a("div", {
					class: "side wrap ways",
					children: [
						a(ButtonLink, {
							icon: "help",
							href: pages.to("help", { id: order.order_id }),
							children: t("something_wrong")
						}),
						a(Button, {
							icon: "receipt",
							onPress: () => {
								sheet.value = "receipt";
							},
							children: t("receipt")
						}),
						(isCancellable(order) || status?.overdue) && a(Button, {
							kind: "quiet",
							onPress: () => {
								sheet.value = "cancel";
							},
							children: t("cancel_order")
						})
					]
				}),
				sheet.value === "receipt" && a(ReceiptSheet, {
					order,
					onClose: close
				}),
				sheet.value === "cancel" && a(Cancel, {
					order,
					overdue: status?.overdue,
					onClose: close,
					onChange: live.load
				})
			]
		})]
	});
};
var Pin = ({ order: { door_pin: door, pickup_pin: counter } }) => {
	const pin = door ?? counter;
	if (!pin) return null;
	return a("p", {
		class: "pin-card",
		children: [
			a("span", {
				class: "small",
				children: door ? t("say_at_door") : t("say_at_counter")
			}),
			a("b", {
				class: "number",
				"aria-hidden": "true",
				children: pin
			}),
			a("span", {
				class: "heard",
				children: [...pin].join(" ")
			})
		]
	});
};
// src/customer/tips.ts
var STEP = 50;
var SHARES = [
	.05,
	.1,
	.15
];
var tipsFor = (dishes) => {
	const step = STEP * 10 ** Math.max(0, String(dishes).length - 4);
	const amounts = [];
	for (const share of SHARES) {
		const round = Math.round(dishes * share / step) * step;
		amounts.push(Math.max(round, (amounts.at(-1) ?? 0) + step));
	}
	return amounts;
};
// src/customer/pay/part.tsx
var Part = ({ title, tools, problem, answers, children }) => {
	const part = _(null);
	y(() => {
		if (!problem) return;
		part.current?.scrollIntoView({
			block: "center",
			behavior: "smooth"
		});
	}, [problem]);
	return a("section", {
		ref: part,
		class: problem ? "part card asks" : "part card",
		"aria-label": title,
		children: [
			a("div", {
				class: "side",
				children: [a("h2", {
					class: "grow",
					children: title
				}), tools]
			}),
			problem && a("div", {
				class: "answer stack",
				children: [a("p", {
					class: "problem",
					role: "alert",
					children: [a(Icon, { name: "alert" }), problem]
				}), answers && a("div", {
					class: "side wrap",
					children: answers
				})]
			}),
			children
		]
	});
};
// src/customer/pay/extras.tsx
var CouponPart = ({ coupon, quote, answer, problem }) => {
	const text = useText(coupon.value);
	const isOurs = answer?.about === "coupon";
	const why = isOurs && answer.why ? t.find(`coupon_${answer.why}`) : void 0;
	const used = quote?.receipt.coupon;
	const take = (code) => {
		coupon.value = code.trim();
		text.value = code.trim();
	};
	return a(Part, {
		title: t("coupon"),
		problem: isOurs ? why ?? problem : void 0,
		answers: a(Button, {
			onPress: () => take(""),
			children: t("without_coupon")
		}),
		children: [a("form", {
			class: "side coupon",
			onSubmit: (event) => {
				event.preventDefault();
				take(text.value);
			},
			children: [a("div", {
				class: "grow",
				children: a(Field, {
					bare: true,
					label: t("coupon"),
					placeholder: t("coupon_code"),
					value: text
				})
			}), used && !isOurs ? a(Button, {
				onPress: () => take(""),
				children: t("remove")
			}) : a(Button, {
				disabled: !text.value.trim(),
				onPress: () => take(text.value),
				children: t("use")
			})]
		}), used && !isOurs && a("p", {
			class: "gain small",
			role: "status",
			children: t("coupon_saves", { amount: money(used.amount) })
		})]
	});
};
var TipChoice = ({ tip, dishes }) => {
	const isOther = useSignal(false);
	const { currency } = inCurrency(0);
	const other = useText();
	const offered = tipsFor(dishes);
	const value = isOther.value ? "other" : String(offered.includes(tip.value) ? tip.value : 0);
	return a("div", {
		class: "stack",
		children: [a(OneOf, {
			chips: true,
			bare: true,
			label: t("tip"),
			value,
			options: [
				{
					value: "0",
					text: t("no_tip")
				},
				...offered.map((amount) => ({
					value: `${amount}`,
					text: money(inCurrency(amount))
				})),
				{
					value: "other",
					text: t("other_amount")
				}
			],
			onChange: (chosen) => {
				isOther.value = chosen === "other";
				tip.value = chosen === "other" ? 0 : Number(chosen);
			}
		}), isOther.value && a(Field, {
			label: t("other_amount"),
			value: other,
			inputMode: decimalsOf(currency) > 0 ? "decimal" : "numeric",
			problem: other.value && !amountOf(other.value, currency) ? t("amount_unreadable") : void 0,
			onInput: (text) => {
				tip.value = amountOf(text, currency)?.amount ?? 0;
			}
		})]
	});
};
// src/customer/pay/tip-question.tsx
var useTipQuestion = () => {
	const asked = useSignal();
	const isMeant = (tip, total) => new Promise((resolve) => {
		if (tip <= total) resolve(true);
		else asked.value = {
			amount: money(inCurrency(tip)),
			total: money(inCurrency(total)),
			resolve
		};
	});
	const answer = (yes) => () => {
		asked.value?.resolve(yes);
		asked.value = void 0;
	};
	return {
		isMeant,
		sheet: asked.value && a(Sheet, {
			title: t("tip_question", { amount: asked.value.amount }),
			onClose: answer(false),
			foot: a($, { children: [a(Button, {
				wide: true,
				onPress: answer(true),
				children: t("tip_meant")
			}), a(Button, {
				kind: "main",
				wide: true,
				onPress: answer(false),
				children: t("tip_change")
			})] }),
			children: a("p", { children: t("tip_above_order", { total: asked.value.total }) })
		})
	};
};
// src/customer/order/rate.tsx
var RatePage = ({ id }) => a(Shown, {
	name: `order/${id}`,
	read: () => answer("GET /v1/order/{order_id}", { path: { order_id: id } }),
	children: (order) => a(Rate, { order })
});
var UP = 5;
var DOWN = 1;
var sendStars = async (order, { restaurant, courier, dishes, text }) => {
	const { order_id, courier_id } = order;
	if (restaurant) {
		const body = {
			restaurant: { stars: restaurant },
			courier: courier ? { stars: courier } : void 0,
			dishes,
			text: text.trim() || void 0
		};
		await call("POST /v1/rate/order/{order_id}", {
			path: { order_id },
			body
		});
	} else if (courier && courier_id) await call("POST /v1/rate/courier/{courier_id}", {
		path: { courier_id },
		body: {
			stars: courier,
			order_id
		}
	});
};
var useRating = (order) => {
	const restaurant = useSignal();
	const courier = useSignal();
	const dishes = useSignal({});
	const tip = useSignal(0);
	const text = useText();
	const problem = useSignal();
	const { wallet, send: sendTip } = useTipping(order);
	const { isMeant, sheet } = useTipQuestion();
	const needsKitchen = !restaurant.value && (text.value.trim() || hasThumbs(dishes));
	const send = async () => {
		problem.value = needsKitchen ? t("stars_first") : void 0;
		if (needsKitchen) return;
		const { total, tip: before } = order.receipt;
		if (!await isMeant(tip.value, total.amount - before.amount)) return;
		try {
			await sendStars(order, {
				restaurant: restaurant.value,
				courier: courier.value,
				dishes: dishes.value,
				text: text.value
			});
			if (tip.value === 0) toast({
				text: t("thanks"),
				kind: "good"
			});
			else if (!await sendTip(tip.value)) return;
			rememberRated(order.order_id);
			pages.back(pages.to("order", { id: order.order_id }));
		} catch (error) {
			problem.value = explainTip(error);
		}
	};
	return {
		restaurant,
		courier,
		dishes,
		tip,
		text,
		problem,
		wallet,
		sheet,
		send
	};
};
var Given = ({ label, stars }) => a(Stars, {
	label,
	value: stars.value,
	onChange: (value) => {
		stars.value = value;
	}
});
var Rate = ({ order }) => {
	const { restaurant, courier, dishes, tip, text, problem, wallet, sheet, send } = useRating(order);
	return a("div", {
		class: "column stack",
		children: [
			a("section", {
				class: "card stack",
				children: [
					a(Given, {
						label: order.restaurant_name ?? t("restaurant"),
						stars: restaurant
					}),
					a(Thumbs, {
						order,
						dishes
					}),
					a(Field, {
						label: t("your_review"),
						optional: true,
						lines: 3,
						value: text,
						maxLength: 2e3
					})
				]
			}),
			order.courier_id && a("section", {
				class: "card stack",
				children: a(Given, {
					label: t("courier"),
					stars: courier
				})
			}),
			openUntil(order).tips(now()) && a("section", {
				class: "card stack",
				"aria-label": t("tip"),
				children: [
					a("h2", { children: t("tip") }),
					a(TipChoice, {
						tip,
						dishes: order.receipt.dishes.amount
					}),
					tip.value > 0 && a(Ways, { wallet })
				]
			}),
			problem.value && a("p", {
				class: "problem",
				role: "alert",
				children: [a(Icon, { name: "alert" }), problem.value]
			}),
			a(Button, {
				kind: "main",
				large: true,
				wide: true,
				onPress: send,
				children: tip.value > 0 ? t("send_with_tip", { amount: money(inCurrency(tip.value)) }) : t("send")
			}),
			sheet
		]
	});
};
var hasThumbs = (dishes) => Object.keys(dishes.value).length > 0;
var Thumbs = ({ order, dishes }) => a("ul", {
	class: "thumbs",
	children: order.receipt.lines.map(({ dish_id: id, title }, at) => {
		const given = dishes.value[id];
		const give = (stars) => () => {
			const { [id]: before, ...others } = dishes.value;
			dishes.value = before === stars ? others : {
				...others,
				[id]: stars
			};
		};
		return a("li", {
			class: "side",
			children: [
				a("bdi", {
					class: "grow",
					children: title
				}),
				a(Button, {
					icon: "like",
					pressed: given === UP,
					label: t("liked_it", { dish: title }),
					onPress: give(UP)
				}),
				a(Button, {
					icon: "dislike",
					pressed: given === DOWN,
					label: t("not_liked", { dish: title }),
					onPress: give(DOWN)
				})
			]
		}, `${id}${at}`);
	})
});
// src/customer/answers.ts
var texts = (value) => Array.isArray(value) ? value.filter((one) => typeof one === "string") : [];
var text = (value) => typeof value === "string" ? value : void 0;
var soldOut = (basket, dishes, options) => {
	const lines = {};
	for (const [place, line] of basket.entries()) if (dishes.includes(line.dish_id)) lines[place] = "sold_out";
	else if (line.options?.some(({ option_id: id }) => options.includes(id))) lines[place] = "option_sold_out";
	return lines;
};
var wrongLines = (problem) => {
	const places = (problem.errors ?? []).flatMap(({ pointer }) => /^\/basket\/(\d+)/.exec(pointer)?.[1] ?? []);
	const lines = {};
	for (const place of places) lines[Number(place)] = "wrong";
	return lines;
};
var ofField = (problem) => {
	const [first] = problem.errors ?? [];
	const pointer = first?.pointer ?? "";
	if (pointer.startsWith("/basket")) return {
		about: "lines",
		lines: wrongLines(problem)
	};
	if (pointer.startsWith("/address")) return {
		about: "door",
		field: pointer.endsWith("note") ? "note" : "lines"
	};
	if (pointer.startsWith("/payment")) return { about: "means" };
	if (pointer.startsWith("/when")) return {
		about: "time",
		slots: []
	};
	if (pointer.startsWith("/tip")) return { about: "tip" };
	if (pointer.startsWith("/note")) return { about: "note" };
	return { about: "nothing" };
};
var BY_CODE = {
	restaurant_closed: ({ next_open: from }) => ({
		about: "time",
		slots: [],
		from: text(from)
	}),
	restaurant_paused: ({ until }) => ({
		about: "time",
		slots: [],
		from: text(until)
	}),
	slot_full: ({ slots }) => ({
		about: "time",
		slots: texts(slots)
	}),
	fulfilment_off: () => ({ about: "fulfilment" }),
	out_of_stock: ({ dishes, options }, basket) => ({
		about: "lines",
		lines: soldOut(basket, texts(dishes), texts(options))
	}),
	basket_invalid: (problem) => ({
		about: "lines",
		lines: wrongLines(problem)
	}),
	not_deliverable: () => ({ about: "door" }),
	address_unknown: () => ({ about: "door" }),
	coupon_refused: ({ why }) => ({
		about: "coupon",
		why: text(why)
	}),
	coupon_unknown: () => ({
		about: "coupon",
		why: "unknown"
	}),
	below_minimum: ({ minimum }) => ({
		about: "minimum",
		minimum: typeof minimum === "number" ? minimum : void 0
	}),
	tip_too_high: () => ({ about: "tip" }),
	cash_barred: () => ({
		about: "means",
		cashIsBarred: true
	}),
	payment_method_unknown: () => ({ about: "means" }),
	quote_used: ({ order_id: id }) => typeof id === "string" ? {
		about: "placed",
		order_id: id
	} : { about: "nothing" },
	price_changed: () => ({ about: "price" }),
	quote_expired: () => ({ about: "price" }),
	quote_unknown: () => ({ about: "price" }),
	field_invalid: (problem) => ofField(problem)
};
var answerTo = (problem, basket) => BY_CODE[problem.code]?.(problem, basket) ?? { about: "nothing" };
// src/customer/pay/door.tsx
var DoorPart = (props) => {
	const { id, answer, problem, asked } = props;
	const isOpen = useSignal(false);
	const { door, fulfilment } = wish();
	const open = (value) => () => {
		isOpen.value = value;
		asked.value = 0;
	};
	const place = _(null);
	y(() => {
		if (asked.value > 0) place.current?.querySelector("input")?.focus();
	}, [asked.value]);
	const isOurs = answer?.about === "door" || answer?.about === "fulfilment";
	const other = fulfilment === "pickup" ? "delivery" : "pickup";
	return a(Part, {
		title: fulfilment === "pickup" ? t("pick_up_at") : t("bring_to"),
		tools: a(Button, {
			kind: "quiet",
			onPress: open(true),
			children: t("change")
		}),
		problem: isOurs ? problem : void 0,
		answers: a($, { children: [a(Button, {
			onPress: () => wishFor({ fulfilment: other }),
			children: t(`take_${other}`)
		}), answer?.about === "door" && a($, { children: [a(Button, {
			onPress: open(true),
			children: t("other_address")
		}), a(ButtonLink, {
			href: pages.to("find"),
			children: t("other_restaurants")
		})] })] }),
		children: [fulfilment === "pickup" ? a("p", { children: [
			a(Icon, { name: "place" }),
			" ",
			a("bdi", { children: restaurantOf(id).value?.address })
		] }) : a("div", {
			ref: place,
			children: door ? a(DoorFields, {
				...props,
				door
			}, door.street) : a(Choose, {})
		}), isOpen.value && a(Where, {
			done: t("use"),
			onClose: open(false)
		})]
	});
};
var Choose = () => {
	const choose = (door) => wishFor({ door });
	return a("div", {
		class: "stack",
		children: [a(PlaceSearch, { onChoose: choose }), a(Doors, {
			takesOnly: true,
			onChoose: choose
		})]
	});
};
var Spot = ({ door }) => {
	const first = _(door.point).current;
	return a("div", {
		class: "spot",
		children: [a(MapView, {
			label: t("your_door"),
			pins: [],
			fit: [first],
			onMove: (point) => wishFor({ door: {
				...wish().door ?? door,
				point,
				address_id: void 0
			} }),
			children: a("span", {
				class: "middle",
				"aria-hidden": "true",
				children: a(Icon, { name: "home" })
			})
		}), a("p", {
			class: "soft small",
			children: t("move_map")
		})]
	});
};
var DoorFields = ({ door, contactless, pin, asked }) => {
	const unit = useText(door.unit ?? "");
	const note = useText(door.note ?? "");
	y(() => {
		unit.value = wish().door?.unit ?? "";
	}, [door.unit]);
	const isLacking = door.lacksNumber && !unit.value.trim();
	const change = (words) => wishFor({ door: {
		...wish().door ?? door,
		...words,
		address_id: void 0
	} });
	return a("div", {
		class: "stack",
		children: [
			door.street && a("p", { children: [
				a(Icon, { name: "place" }),
				" ",
				a("bdi", {
					class: "strong",
					children: door.street
				})
			] }),
			door.lacksNumber && a(Spot, { door }),
			a(Field, {
				label: !door.lacksNumber ? t("floor") : door.street ? t("number_and_floor") : t("whole_address"),
				optional: !door.lacksNumber,
				value: unit,
				problem: asked.value > 0 && isLacking ? t("number_missing") : void 0,
				onInput: (value) => change({ unit: value })
			}),
			a(Field, {
				label: t("door_note"),
				optional: true,
				value: note,
				maxLength: 300,
				placeholder: t("door_note_example"),
				onInput: (value) => change({ note: value })
			}),
			a(OneOf, {
				chips: true,
				bare: true,
				label: t("handing_over"),
				value: contactless.value ? "door" : "hand",
				options: [{
					value: "hand",
					text: t("into_my_hands")
				}, {
					value: "door",
					text: t("at_the_door")
				}],
				onChange: (value) => {
					contactless.value = value === "door";
				}
			}),
			!contactless.value && a(Switch, {
				label: t("for_a_pin"),
				detail: t("for_a_pin_hint"),
				on: pin.value,
				onChange: (on) => {
					pin.value = on;
				}
			})
		]
	});
};
// src/customer/pay/lines.tsx
var troubleOf = (menu, { line }, trouble) => {
	if (trouble !== "wrong") return t(trouble);
	const dish = menu.dishes.find(({ dish_id }) => dish_id === line.dish_id);
	if (!dish) return t("line_gone");
	return whyNot(menu, dish, wantedAt()) === "not_then" ? t("line_not_then") : t("line_options");
};
var Lines = ({ id, answer, problem, priced, contents }) => {
	const open = useSignal();
	const menu = menuOf(id).value;
	const name = restaurantOf(id).value?.name ?? "";
	if (!menu) return null;
	const lines = linesOf$1(id);
	const shown = shownLines(menu, lines, wish().fulfilment, wantedAt());
	const troubles = answer?.about === "lines" ? answer.lines : {};
	const isOurs = answer?.about === "lines" || answer?.about === "minimum";
	const keepOthers = () => putLines(id, name, lines.filter((_, place) => !troubles[place]));
	const more = a(ButtonLink, {
		kind: "quiet",
		icon: "add",
		href: pages.to("menu", { id }),
		children: t("add_more")
	});
	const hasTroubles = Object.keys(troubles).length > 0;
	const line = open.value === void 0 ? void 0 : lines[open.value];
	const dish = menu.dishes.find(({ dish_id }) => dish_id === line?.dish_id);
	return a(Part, {
		title: t("basket"),
		tools: more,
		problem: isOurs ? problem : void 0,
		answers: hasTroubles && a(Button, {
			onPress: keepOthers,
			children: t("without_these")
		}),
		children: [
			a(Changes, { id }),
			a("ul", {
				class: "lines",
				children: shown.map((one, place) => {
					const trouble = troubles[place];
					return a(Line, {
						shown: one,
						contents: contents[place],
						trouble: trouble && troubleOf(menu, one, trouble),
						total: priced?.[place]?.total ?? inCurrency(one.total ?? 0),
						onQuantity: (quantity) => setQuantity(id, place, quantity),
						onOpen: () => {
							open.value = place;
						}
					}, `${one.line.dish_id}${place}`);
				})
			}),
			line && dish && a(DishSheet, {
				menu,
				dish,
				name,
				line,
				place: open.value,
				onClose: () => {
					open.value = void 0;
				}
			})
		]
	});
};
var Line = ({ shown, contents, trouble, total, onQuantity, onOpen }) => {
	const { line, title, options } = shown;
	return a("li", {
		class: trouble ? "line asks" : "line",
		children: [
			a("button", {
				type: "button",
				class: "open",
				onClick: onOpen,
				children: [
					a("bdi", {
						class: "strong",
						children: title || t("line_gone")
					}),
					options && a("bdi", {
						class: "soft small detail",
						children: options
					}),
					contents && a(ContentsNote, { of: contents }),
					line.note && a("span", {
						class: "small detail",
						children: [
							a(Icon, { name: "note" }),
							" ",
							a("bdi", { children: line.note })
						]
					}),
					a("span", {
						class: "number small",
						children: money(total)
					})
				]
			}),
			a(Stepper, {
				name: title,
				value: line.quantity ?? 1,
				most: 99,
				onChange: onQuantity
			}),
			trouble && a("p", {
				class: "problem",
				children: trouble
			})
		]
	});
};
var Changes = ({ id }) => {
	const { changes, allergen_warnings: warnings = [] } = changesAt(id);
	if (changes.length + warnings.length === 0) return null;
	return a("ul", {
		class: "changes small",
		role: "status",
		children: [warnings.map(({ title: dish, new_allergens: added, allergens_stated: isStated }, place) => a("li", {
			class: "strong",
			children: [
				a(Icon, { name: "alert" }),
				" ",
				added.length > 0 && t$2("new_since", {
					dish,
					allergens: list(allergenWords(added))
				}),
				" ",
				!isStated && t$2("not_stated_now", { dish })
			]
		}, place)), changes.map(({ dish_id, title, what, was, now }) => a("li", { children: what === "price" && now ? t("price_was", {
			dish: title,
			was: money(was),
			now: money(now)
		}) : t("left_out_dish", { dish: title }) }, dish_id))]
	});
};
// src/customer/pay/pricing.ts
var REST_MS = 350;
var EARLY_MS = 2e4;
var AGAIN_MS = 5e3;
var refusalOf = (error) => error instanceof CallError && error.failure.kind === "refused" ? error.failure.problem : void 0;
var usePricing = (wanted) => {
	const quote = useSignal();
	const isAsking = useSignal(false);
	const refused = useSignal();
	const lost = useSignal();
	const was = useSignal();
	const priced = useSignal("");
	const asked = _({
		text: "",
		turn: 0
	});
	const text = account.value && wanted ? JSON.stringify(wanted) : "";
	const ask = async (isNew) => {
		if (!text) return;
		const turn = ++asked.current.turn;
		const isLast = () => turn === asked.current.turn;
		isAsking.value = true;
		try {
			const body = JSON.parse(text);
			const next = await call("POST /v1/quotes", { body });
			if (!isLast()) return;
			lost.value = void 0;
			const before = quote.value?.receipt.total;
			const isOther = before && before.amount !== next.receipt.total.amount;
			if (isNew) was.value = void 0;
			else if (isOther) was.value = before;
			quote.value = next;
			priced.value = text;
			if (isNew) refused.value = void 0;
		} catch (error) {
			if (!isLast()) return;
			quote.value = void 0;
			const problem = refusalOf(error);
			refused.value = problem ?? refused.value;
			lost.value = problem ? void 0 : error;
		} finally {
			if (isLast()) isAsking.value = false;
		}
	};
	y(() => {
		if (!text) {
			quote.value = void 0;
			return;
		}
		isAsking.value = true;
		const timer = setTimeout(() => ask(true), asked.current.text ? REST_MS : 0);
		asked.current.text = text;
		return () => clearTimeout(timer);
	}, [text]);
	const isLost = lost.value !== void 0 && !quote.value;
	y(() => {
		if (!isLost) return;
		const timer = setInterval(() => ask(true), AGAIN_MS);
		return () => clearInterval(timer);
	}, [isLost, text]);
	const ends = quote.value?.expires_at;
	y(() => {
		if (!ends) return;
		const left = Date.parse(ends) - now() - EARLY_MS;
		const timer = setTimeout(() => ask(false), Math.max(left, 1e3));
		return () => clearTimeout(timer);
	}, [ends, text]);
	return {
		quote,
		isAsking,
		isCurrent: text !== "" && priced.value === text,
		refused,
		lost,
		was,
		refresh: () => ask(false)
	};
};
// src/customer/pay/ordering.ts
var bodyOf = (pricing, said) => {
	const quote = pricing.quote.peek();
	const isDelivery = quote?.fulfilment === "delivery";
	const tip = isDelivery ? said.tip.value : 0;
	const isPutDown = isDelivery && said.contactless.value;
	return {
		quote_id: quote?.quote_id,
		tip: tip || void 0,
		note: said.note.value.trim() || void 0,
		contactless: isPutDown || void 0,
		pin_at_door: isDelivery && !isPutDown && said.pin.value || void 0,
		expected_total: (quote?.receipt.total.amount ?? 0) + tip
	};
};
var paymentFor = (means) => means.kind === "saved" ? void 0 : paymentOf(means);
var follow = async (id, pricing, placed) => {
	const seen = pricing.quote.peek()?.receipt.total.amount;
	try {
		openPlaced(id, (await placed).order_id);
		return false;
	} catch (error) {
		const problem = refusalOf(error);
		if (!problem) {
			pricing.lost.value = error;
			return false;
		}
		const answer = answerTo(problem, linesOf$1(id));
		if (answer.about === "placed") {
			openPlaced(id, answer.order_id);
			return false;
		}
		const isOld = answer.about === "price";
		if (!isOld) pricing.refused.value = problem;
		await pricing.refresh();
		return isOld && seen !== void 0 && seen === pricing.quote.peek()?.receipt.total.amount;
	}
};
var sendOrder = async (id, pricing, said, wallet) => {
	if (!(pricing.isCurrent && pricing.quote.peek())) return pricing.refresh();
	const means = await wallet.ready();
	if (!means) return;
	try {
		if (means.kind === "saved") await preferCard(means.card);
	} catch (error) {
		pricing.lost.value = error;
		return;
	}
	const send = () => {
		const body = {
			...bodyOf(pricing, said),
			payment: paymentFor(means)
		};
		const save = means.kind === "new" && means.keep ? means.card : void 0;
		return follow(id, pricing, placeOrder({
			restaurant_id: id,
			body,
			save
		}));
	};
	if (await send()) await send();
};
// src/customer/pay/summary.tsx
var dishesSum = (id) => {
	const menu = menuOf(id).value;
	return menu ? sumOf(shownLines(menu, linesOf$1(id), wish().fulfilment, wantedAt())) : 0;
};
var firstLines = (id) => {
	const { fulfilment } = wish();
	const fee = fulfilment === "delivery" ? restaurantOf(id).value?.delivery_fee.amount ?? 0 : 0;
	const lines = [{
		text: t("dishes"),
		amount: inCurrency(dishesSum(id))
	}];
	if (fee > 0) lines.push({
		text: t("delivery"),
		amount: inCurrency(fee)
	});
	return lines;
};
var showWhy = () => {
	const part = document.querySelector(".part.asks");
	part?.scrollIntoView({
		block: "center",
		behavior: "smooth"
	});
	part?.querySelector(".answer button, .answer a")?.focus({ preventScroll: true });
};
var nextOf = ({ isMissingDoor, isRefused, isLost, hasTotal }) => {
	if (isMissingDoor) return "choose_address";
	if (!account.value) return "go_on";
	if (isRefused) return "look_above";
	if (hasTotal) return "order_for";
	return isLost ? "price_again" : "pricing";
};
var Summary = (props) => {
	const { id, pricing, tip, problem, lost, isMissingDoor, onOrder } = props;
	const quote = pricing.quote.value;
	const total = quote && money(inCurrency(quote.receipt.total.amount + tip));
	const was = pricing.was.value;
	const isRefused = pricing.refused.value !== void 0 && !quote;
	const isWaiting = !pricing.isCurrent && (pricing.isAsking.value || quote !== void 0);
	const next = nextOf({
		isMissingDoor,
		isRefused,
		isLost: lost !== void 0,
		hasTotal: total !== void 0
	});
	return a("aside", {
		class: "summary",
		"aria-label": t("total"),
		children: [a("div", {
			class: "fees card",
			children: [a(Receipt, { lines: quote ? feesOf(quote.receipt, tip) : firstLines(id) }), !account.value && a("p", {
				class: "soft small",
				children: t("total_later")
			})]
		}), a("div", {
			class: "act stack",
			children: [
				a(RiskWarning, { of: props.contents }),
				was && quote && a("p", {
					class: "changed strong",
					role: "status",
					children: [a(Icon, { name: "alert" }), t("price_changed", {
						was: money(was),
						now: money(quote.receipt.total)
					})]
				}),
				(problem ?? lost) && a("p", {
					class: "problem",
					role: "alert",
					children: [a(Icon, { name: "alert" }), problem ?? lost]
				}),
				a(Button, {
					kind: "main",
					large: true,
					wide: true,
					disabled: isWaiting,
					onPress: isRefused ? showWhy : onOrder,
					children: t(next, { total: total ?? "" })
				})
			]
		})]
	});
};
// src/customer/pay/time.tsx
var OFFERED = 3;
var useSlots = (id, isWanted) => {
	const { door, fulfilment } = wish();
	const query = {
		fulfilment,
		...fulfilment === "pickup" ? {} : door?.point ?? {}
	};
	const name = `slots/${id}/${JSON.stringify(query)}`;
	const slots = contentOf(name);
	y(() => {
		if (isWanted) slots.load(() => answer("GET /v1/restaurants/{id}/slots", {
			path: { id },
			query
		}));
	}, [name, isWanted]);
	return slots.value?.days.flatMap((one) => one.slots.map(({ from }) => from));
};
var TimePart = ({ id, quote, answer, problem }) => {
	const isOurs = answer?.about === "time";
	const isChoosing = useSignal(false);
	const { at } = wish();
	const slots = useSlots(id, isOurs || isChoosing.value || at !== void 0);
	const isFree = !at || !slots || slots.includes(at);
	const next = slots?.find((one) => at && one >= at) ?? slots?.[0];
	const offered = offeredTimes(answer, slots);
	const first = slots?.[0];
	y(() => {
		if (isChoosing.value && !at && first) wishFor({ at: first });
	}, [
		isChoosing.value,
		at,
		first
	]);
	const choose = (from) => {
		wishFor({ at: from });
		isChoosing.value = false;
	};
	const canBeSoon = restaurantOf(id).value?.[wish().fulfilment].open !== false;
	return a(Part, {
		title: t("when"),
		problem: isOurs ? problem : !isFree ? t("time_not_free") : void 0,
		answers: a($, { children: [(isOurs ? offered : next ? [next] : []).map((from) => a(Button, {
			onPress: () => choose(from),
			children: t("at_time", {
				day: day(from),
				time: time(from)
			})
		}, from)), at && canBeSoon && a(Button, {
			onPress: () => choose(void 0),
			children: t("as_soon_as_possible")
		})] }),
		children: [
			quote && a("p", {
				class: "promised number",
				children: [at && a("span", {
					class: "soft",
					children: [day(quote.promised.from), " "]
				}), span(quote.promised.from, quote.promised.to)]
			}),
			a(OneOf, {
				chips: true,
				bare: true,
				label: t("when"),
				value: at || isChoosing.value ? "later" : "soon",
				options: [{
					value: "soon",
					text: t("as_soon_as_possible")
				}, {
					value: "later",
					text: t("later")
				}],
				onChange: (value) => {
					isChoosing.value = value === "later";
					if (value === "soon") wishFor({ at: void 0 });
				}
			}),
			(at || isChoosing.value) && slots && slots.length > 0 && a(Times, {
				possible: slots,
				value: at,
				onChange: (from) => wishFor({ at: from })
			}),
			(at || isChoosing.value) && slots?.length === 0 && a("p", {
				class: "soft",
				children: t("no_slots")
			})
		]
	});
};
var offeredTimes = (answer, slots) => {
	if (answer?.about !== "time") return [];
	if (answer.slots.length > 0) return answer.slots.slice(0, OFFERED);
	const from = answer.from ?? "";
	return (slots ?? []).filter((one) => one >= from).slice(0, OFFERED);
};
// src/customer/pay/pay.tsx
var PayPage = ({ id }) => a(Shown, {
	name: restaurantName(id),
	read: readRestaurant(id),
	children: () => a(Shown, {
		name: menuName(id),
		read: readMenu(id),
		children: (menu) => a(Pay, {
			id,
			menu
		})
	})
}, restaurantName(id));
var hasDoor = (door) => door !== void 0 && !(door.lacksNumber && !door.unit?.trim());
var questionOf = (id, menu, coupon) => {
	const now = wish();
	const { door, fulfilment } = now;
	const basket = linesOf$1(id).map((line) => withRefusals(menu, line));
	if (basket.length === 0 || fulfilment === "delivery" && !hasDoor(door)) return void 0;
	const address = fulfilment === "delivery" && door ? addressOf(door) : void 0;
	const coupon_code = coupon || void 0;
	return {
		restaurant_id: id,
		basket,
		address,
		fulfilment,
		when: whenOf(now),
		coupon_code
	};
};
var Pay = ({ id, menu }) => {
	const coupon = useSignal("");
	const tip = useSignal(0);
	const contactless = useSignal(false);
	const pin = useSignal(false);
	const asked = useSignal(0);
	const note = useText();
	const said = {
		coupon,
		tip,
		note,
		contactless,
		pin
	};
	const pricing = usePricing(questionOf(id, menu, coupon.value));
	const wallet = useWallet({ cash: true });
	const { fulfilment, door } = wish();
	const largeTip = useTipQuestion();
	const problem = pricing.refused.value;
	const answer = problem && answerTo(problem, linesOf$1(id));
	const words = problem && explainProblem(problem).text;
	const quote = pricing.quote.value;
	const isMissingDoor = fulfilment === "delivery" && !hasDoor(door);
	const isMenuOld = (quote?.receipt.menu_version ?? 0) > menu.version || answer?.about === "lines";
	y(() => {
		if (isMenuOld) menuOf(id).refresh(readMenu(id));
	}, [isMenuOld, quote]);
	if (isChecking.value) return a(Checking, {});
	if (linesOf$1(id).length === 0) return a(NothingThere, { id });
	const priced = pricing.isCurrent ? quote?.receipt.lines : void 0;
	const contents = linesOf$1(id).map((line, place) => contentsOfLine(menu, line, priced?.[place]));
	const part = {
		id,
		answer,
		problem: words,
		quote
	};
	const goOn = async () => {
		if (isMissingDoor) asked.value++;
		if (!isMissingDoor && (account.value || await needLogin())) {
			const total = fulfilment === "delivery" ? quote?.receipt.total.amount : void 0;
			if (total !== void 0 && !await largeTip.isMeant(tip.value, total)) return;
			await sendOrder(id, pricing, said, wallet);
		}
	};
	return a("div", {
		class: "pay column",
		children: [
			a("div", {
				class: "stack",
				children: [
					a(Lines, {
						...part,
						priced: quote?.receipt.lines,
						contents
					}),
					a(DoorPart, {
						...part,
						contactless,
						pin,
						asked
					}),
					a(TimePart, { ...part }),
					account.value ? a($, { children: [
						a(Part, {
							title: t("pay_with"),
							problem: answer?.about === "means" ? words : void 0,
							children: a(Ways, { wallet })
						}),
						fulfilment === "delivery" && a(Part, {
							title: t("tip"),
							problem: answer?.about === "tip" ? words : void 0,
							children: a(TipChoice, {
								tip,
								dishes: quote?.receipt.dishes.amount ?? dishesSum(id)
							})
						}),
						a(CouponPart, {
							...part,
							coupon
						})
					] }) : a(Who, {}),
					a(Part, {
						title: t("for_kitchen"),
						problem: answer?.about === "note" ? words : void 0,
						children: a(Field, {
							bare: true,
							label: t("for_kitchen"),
							placeholder: t("kitchen_example"),
							value: note
						})
					})
				]
			}),
			a(Summary, {
				id,
				pricing,
				contents,
				tip: fulfilment === "delivery" ? tip.value : 0,
				problem: answer?.about === "nothing" ? words : void 0,
				lost: pricing.lost.value ? explain(pricing.lost.value).text : void 0,
				isMissingDoor,
				onOrder: goOn
			}),
			largeTip.sheet
		]
	});
};
var Who = () => a(Part, {
	title: t("who"),
	children: [a("p", {
		class: "soft",
		children: t("who_hint")
	}), a(Button, {
		icon: "person",
		onPress: needLogin,
		children: t("log_in_or_guest")
	})]
});
var Checking = () => a("div", {
	class: "checking card",
	role: "status",
	children: [
		a("span", { class: "busy" }),
		a("h2", { children: t("checking") }),
		a("p", {
			class: "soft",
			children: t("checking_hint")
		})
	]
});
var NothingThere = ({ id }) => {
	const name = restaurantOf(id).value?.name ?? "";
	return a(Empty, {
		icon: "bag",
		title: t("basket_empty"),
		action: a(ButtonLink, {
			kind: "main",
			href: pages.to("menu", { id }),
			children: t("to_menu", { name })
		})
	});
};
export { AddressesPage, CardsPage, DataPage, FilterSheet, Found, HelpPage, LoginsPage, MePage, MenuPage, MessagesPage, OrderPage, OrdersPage, PayPage, RatePage };
