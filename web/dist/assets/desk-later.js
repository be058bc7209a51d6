import { $, A, Badge, BanDeed, Button, ButtonLink, Cards, Deed, Empty, Facts, Field, Icon, Listed, Lost, MapView, OneOf, Parts, Reason, Row, Rows, SIGNS, Shown, Skeleton, Submit, Switch, Table, Tabled, Until, a, ago, answer, beginningOf, call, city, contentOf as contentOf$1, count, countdown, date, day, dayOf, de as de$4, de$1 as de$3, decimalsOf, en as en$4, en$1 as en$3, endOf, es as es$4, es$1 as es$3, fr as fr$4, fr$1 as fr$3, healthOf, inCurrency, isIn, isOptional, isRefused, language, lastDayOf, may, mayJudge, metresBetween, money, nameOf, now, numberOf, openOver, pageOf, pages, percent, placeOf, pt as pt$4, pt$1 as pt$3, said, saveFile, say as say$1, sayWith, shared, shortOf, speak, spotOf, t as t$2, time, toast, typedOf, unitOf, useNow, useRestaurants, useRows, useSignal, useText, useTold, y, y$1 } from "./desk.js";
// src/core/texts/desk-city/de.ts
var de$2 = {
	zones: "Gebiete",
	fees: "Gebühren",
	policy: "Erstattungen und Trinkgeld",
	settings: "Zeiten und Lohn",
	taxes: "Steuern",
	holidays: "Feiertage",
	coupons: "Gutscheine",
	rules: "Betrugsregeln",
	payouts: "Auszahlungen",
	books: "Buchungen",
	audit: "Protokoll",
	nodes: "Knoten",
	only_operators: "Nur die Leitung kann das ändern.",
	planned_from: "Gilt ab {date}, {time}. Bis dahin gelten die bisherigen Einstellungen.",
	others_changed: "Jemand anderes hat diese Einstellungen geändert",
	yours_stays: "dein Wert bleibt",
	not_saved: "Deine Änderungen gelten noch nicht.",
	take_back: "Änderungen verwerfen",
	try_out: "Vorschau",
	put_in_force: "Änderungen anwenden",
	put_what: "Die Änderungen gelten für alle Bestellungen, die danach eingehen.",
	in_force: "Die Änderungen wurden gespeichert.",
	from_day: "Beginn",
	at_once: "Leer lassen für sofort. Früher geplante Änderungen werden ersetzt.",
	would_have: {
		one: "Bei der letzten Bestellung: {dearer} teurer, {cheaper} billiger.",
		other: "Von den letzten {count} Bestellungen wären {dearer} teurer und {cheaper} billiger gewesen."
	},
	would_not_deliver: {
		one: "Eine wäre nicht geliefert worden.",
		other: "{count} wären nicht geliefert worden."
	},
	totals: "Summe: {after} statt {before}.",
	none: "Leer lassen für keine Grenze.",
	count: "Zahl",
	no_number: "Gib eine gültige Zahl ein.",
	add: "Hinzufügen",
	remove: "Entfernen",
	change: "Bearbeiten",
	no_zones: "Ohne Gebiete legt jedes Restaurant sein Liefergebiet selbst fest.",
	add_zone: "Gebiet hinzufügen",
	new_zone: "Neues Gebiet",
	remove_zone: "Gebiet entfernen",
	corner: "Punkt {number}",
	add_corner: "Punkt hinzufügen",
	remove_corner: "Punkt entfernen",
	way_fee: "Allgemeine Liefergebühr",
	platform_fee: "Plattformgebühren",
	peaks: "Stoßzeiten",
	add_peak: "Stoßzeit hinzufügen",
	surcharge: "Aufschlag auf die Lieferung",
	no_hours: "Gib Zeiten so ein: 18:00-22:00.",
	tax_included: "Preise enthalten Steuer",
	tax_included_more: "Sonst kommt sie zur Summe dazu.",
	new_class: "Neue Steuerklasse",
	fees_class: "Steuerklasse der Gebühren",
	no_holidays: "Noch keine Feiertage. Restaurants öffnen wie an normalen Tagen.",
	code: "Code",
	code_hint: "3 bis 40 Buchstaben und Ziffern.",
	gives: "Rabatt",
	free_delivery: "freie Lieferung",
	up_to: "{share}, höchstens {amount}",
	used: "Genutzt",
	cost: "Kosten",
	is_off: "Inaktiv",
	is_over: "Abgelaufen",
	is_good: "Gültig",
	add_coupon: "Gutschein hinzufügen",
	no_coupons: "Noch keine Gutscheine",
	coupon_saved: "Der Gutschein ist gespeichert.",
	first_order: "Nur für die erste Bestellung",
	public_coupon: "Allen als Angebot zeigen",
	payer: "Bezahlt von",
	switched_off: "Inaktiv",
	rule: "Regel",
	from_number: "Schwelle",
	worth: "Punkte",
	mode: "Modus",
	unreviewed: "Wenn niemand rechtzeitig prüft",
	rules_would: {
		one: "Von einer Bestellung: {review} zu prüfen, {deny} abgelehnt. Derzeit {reviewed} und {denied}.",
		other: "Von {count} Bestellungen aus 7 Tagen: {review} zu prüfen, {deny} abgelehnt. Derzeit {reviewed} und {denied}."
	},
	to_pay: "Auszuzahlen",
	nothing_to_pay: "Keine fälligen Auszahlungen",
	entries: "Einträge",
	earned: "Verdient",
	cash_kept: "Bargeld",
	pay: "Auszahlen",
	pay_what: "Bucht eine Auszahlung von {amount}. Die Überweisung musst du selbst ausführen.",
	pay_in_what: "Bucht {amount}: Bargeld, das der Kurier eingezahlt hat.",
	on_statement: "Wie auf dem Kontoauszug, zum Beispiel „Woche 12“.",
	book: "Zahlung buchen",
	booked: "Die Zahlung wurde gebucht.",
	no_payouts: "Noch keine Auszahlungen",
	books_of: "Bestellung oder Konto",
	books_hint: "Eine ID oder eines von: platform, gateway, till, bank, tax, disputed.",
	as_table: "CSV herunterladen",
	no_entries: "Keine Einträge gefunden",
	what: "Vorgang",
	postings: "Kontoänderungen",
	last_entry: "Letzter Eintrag",
	seal: "Hash",
	audit_more: "Jeder Eintrag enthält den Hash des vorigen. So fallen Änderungen an alten Einträgen auf.",
	actor: "Benutzer",
	subject: "Betrifft",
	command: "Aktion",
	entry: "Eintrag",
	verdict: "Ergebnis",
	level: "Stufe {level}",
	held: "Die Leitung hält die Stadt auf dieser Stufe.",
	rises_at: "Wechselt automatisch am {date} um {time} auf die nächste Stufe.",
	waits_for: "Die nächste Stufe wartet auf: {what}.",
	hold: "Auf dieser Stufe bleiben",
	hold_what: "Die Stadt bleibt auf dieser Stufe, bis die Leitung die nächste erlaubt. Knoten können noch auf eine ältere Version zurück.",
	release: "Nächste Stufe erlauben",
	release_what: "Die Stadt wechselt auf die nächste Stufe, sobald alle Knoten sie unterstützen. Danach kann kein Knoten auf eine ältere Version zurück.",
	transfer: "Leader wechseln",
	transfer_what: "Knoten {id} wird Leader. Bestellungen warten einen Moment, keine geht verloren.",
	transfer_none: "Kein anderer Knoten antwortet.",
	node: "Knoten {id}",
	no_answer: "Antwortet nicht",
	not_ready: "Nicht bereit",
	ready_but: "Bereit, mit Warnungen",
	ready: "Bereit",
	release_name: "Version",
	supports: "Unterstützt Stufe",
	lag: "Einträge zurück",
	applied: "Letzter Eintrag",
	index_at: "Suchindex bei",
	test_only: "Nur für Tests"
};
// src/core/texts/desk-city/en.ts
var en$2 = {
	zones: "Zones",
	fees: "Fees",
	policy: "Refunds and tips",
	settings: "Times and pay",
	taxes: "Taxes",
	holidays: "Holidays",
	coupons: "Coupons",
	rules: "Fraud rules",
	payouts: "Payouts",
	books: "Ledger",
	audit: "Audit log",
	nodes: "Nodes",
	only_operators: "Only operators can change this.",
	planned_from: "Starts on {date} at {time}. Until then, the current settings apply.",
	others_changed: "Somebody else has changed these settings",
	yours_stays: "your value is kept",
	not_saved: "You have changes that do not apply yet.",
	take_back: "Discard changes",
	try_out: "Preview",
	put_in_force: "Apply changes",
	put_what: "The changes apply to all orders placed after that.",
	in_force: "The changes were saved.",
	from_day: "Start date",
	at_once: "Leave empty to start now. Earlier planned changes are replaced.",
	would_have: {
		one: "For the last order: {dearer} more expensive, {cheaper} cheaper.",
		other: "Of the last {count} orders, {dearer} would have been more expensive and {cheaper} cheaper."
	},
	would_not_deliver: {
		one: "One would not have been delivered.",
		other: "{count} would not have been delivered."
	},
	totals: "Total: {after} instead of {before}.",
	none: "Leave empty for no limit.",
	count: "number",
	no_number: "Enter a valid number.",
	add: "Add",
	remove: "Remove",
	change: "Edit",
	no_zones: "Without zones, each restaurant sets its own delivery area.",
	add_zone: "Add a zone",
	new_zone: "New zone",
	remove_zone: "Remove the zone",
	corner: "Point {number}",
	add_corner: "Add a point",
	remove_corner: "Remove the point",
	way_fee: "Standard delivery fee",
	platform_fee: "Platform fees",
	peaks: "Busy hours",
	add_peak: "Add busy hours",
	surcharge: "Delivery surcharge",
	no_hours: "Enter hours like this: 18:00-22:00.",
	tax_included: "Prices include tax",
	tax_included_more: "If not, it is added to the total.",
	new_class: "New tax class",
	fees_class: "Tax class of fees",
	no_holidays: "No holidays yet. Restaurants open as on normal days.",
	code: "Code",
	code_hint: "3 to 40 letters and digits.",
	gives: "Discount",
	free_delivery: "free delivery",
	up_to: "{share}, at most {amount}",
	used: "Used",
	cost: "Cost",
	is_off: "Inactive",
	is_over: "Expired",
	is_good: "Valid",
	add_coupon: "Add a coupon",
	no_coupons: "No coupons yet",
	coupon_saved: "The coupon is saved.",
	first_order: "Only for the first order",
	public_coupon: "Show to all customers as an offer",
	payer: "Paid by",
	switched_off: "Inactive",
	rule: "Rule",
	from_number: "Threshold",
	worth: "Points",
	mode: "Mode",
	unreviewed: "If nobody reviews it in time",
	rules_would: {
		one: "Of one order: {review} to review, {deny} rejected. Currently {reviewed} and {denied}.",
		other: "Of {count} orders in 7 days: {review} to review, {deny} rejected. Currently {reviewed} and {denied}."
	},
	to_pay: "To pay out",
	nothing_to_pay: "No payouts due",
	entries: "Entries",
	earned: "Earned",
	cash_kept: "Cash on hand",
	pay: "Pay out",
	pay_what: "This records a payout of {amount}. You have to make the bank transfer yourself.",
	pay_in_what: "This records {amount} in cash that the courier has paid in.",
	on_statement: "As on the bank statement, for example “week 12”.",
	book: "Record the payment",
	booked: "The payment was recorded.",
	no_payouts: "No payouts yet",
	books_of: "Order or account",
	books_hint: "An ID, or one of: platform, gateway, till, bank, tax, disputed.",
	as_table: "Download CSV",
	no_entries: "No entries found",
	what: "Entry",
	postings: "Balance changes",
	last_entry: "Last entry",
	seal: "Hash",
	audit_more: "Each entry contains the hash of the one before it, so that changes to old entries are noticed.",
	actor: "User",
	subject: "Subject",
	command: "Action",
	entry: "Entry",
	verdict: "Result",
	level: "Level {level}",
	held: "An operator keeps the city at this level.",
	rises_at: "Moves to the next level automatically on {date} at {time}.",
	waits_for: "The next level is waiting for: {what}.",
	hold: "Stay at this level",
	hold_what: "The city stays at this level until an operator allows the next one. Nodes can still go back to an older release.",
	release: "Allow the next level",
	release_what: "The city moves to the next level when all nodes support it. After that, no node can go back to an older release.",
	transfer: "Change the leader",
	transfer_what: "Node {id} becomes the leader. Orders wait for a moment, and none is lost.",
	transfer_none: "No other node responds.",
	node: "Node {id}",
	no_answer: "Not responding",
	not_ready: "Not ready",
	ready_but: "Ready, with warnings",
	ready: "Ready",
	release_name: "Release",
	supports: "Supports level",
	lag: "Entries behind",
	applied: "Last entry",
	index_at: "Search index at",
	test_only: "For tests only"
};
// src/core/texts/desk-city/es.ts
var es$2 = {
	zones: "Zonas",
	fees: "Gastos",
	policy: "Reembolsos y propinas",
	settings: "Tiempos y pagos",
	taxes: "Impuestos",
	holidays: "Festivos",
	coupons: "Cupones",
	rules: "Reglas de fraude",
	payouts: "Liquidaciones",
	books: "Libro mayor",
	audit: "Registro",
	nodes: "Nodos",
	only_operators: "Solo dirección puede cambiarlo.",
	planned_from: "Se aplica desde el {date}, {time}. Hasta entonces valen los ajustes actuales.",
	others_changed: "Otra persona ha cambiado estos ajustes",
	yours_stays: "se mantiene tu valor",
	not_saved: "Tienes cambios sin aplicar.",
	take_back: "Descartar los cambios",
	try_out: "Vista previa",
	put_in_force: "Aplicar los cambios",
	put_what: "Los cambios se aplican a todos los pedidos que se hagan después.",
	in_force: "Los cambios se han guardado.",
	from_day: "Fecha de inicio",
	at_once: "Déjalo vacío para empezar ahora. Sustituye los cambios previstos antes.",
	would_have: {
		one: "Con el último pedido: {dearer} más caro, {cheaper} más barato.",
		other: "De los últimos {count} pedidos, {dearer} habrían sido más caros y {cheaper} más baratos."
	},
	would_not_deliver: {
		one: "Uno no se habría entregado.",
		other: "{count} no se habrían entregado."
	},
	totals: "Total: {after} en lugar de {before}.",
	none: "Déjalo vacío para no poner límite.",
	count: "número",
	no_number: "Escribe un número válido.",
	add: "Añadir",
	remove: "Quitar",
	change: "Editar",
	no_zones: "Sin zonas, cada restaurante fija su propia zona de reparto.",
	add_zone: "Añadir una zona",
	new_zone: "Zona nueva",
	remove_zone: "Quitar la zona",
	corner: "Punto {number}",
	add_corner: "Añadir un punto",
	remove_corner: "Quitar el punto",
	way_fee: "Gastos de envío estándar",
	platform_fee: "Gastos de la plataforma",
	peaks: "Horas punta",
	add_peak: "Añadir horas punta",
	surcharge: "Recargo de envío",
	no_hours: "Escribe las horas así: 18:00-22:00.",
	tax_included: "Los precios incluyen el impuesto",
	tax_included_more: "Si no, se añade al total.",
	new_class: "Nueva clase de impuesto",
	fees_class: "Clase de impuesto de los gastos",
	no_holidays: "Aún no hay festivos. Los restaurantes abren como un día normal.",
	code: "Código",
	code_hint: "De 3 a 40 letras y cifras.",
	gives: "Descuento",
	free_delivery: "envío gratis",
	up_to: "{share}, como máximo {amount}",
	used: "Usado",
	cost: "Coste",
	is_off: "Inactivo",
	is_over: "Caducado",
	is_good: "Válido",
	add_coupon: "Añadir un cupón",
	no_coupons: "Aún no hay cupones",
	coupon_saved: "El cupón está guardado.",
	first_order: "Solo para el primer pedido",
	public_coupon: "Mostrar a todos como oferta",
	payer: "Lo paga",
	switched_off: "Inactivo",
	rule: "Regla",
	from_number: "Umbral",
	worth: "Puntos",
	mode: "Modo",
	unreviewed: "Si nadie lo revisa a tiempo",
	rules_would: {
		one: "De un pedido: {review} por revisar, {deny} rechazados. Actualmente {reviewed} y {denied}.",
		other: "De {count} pedidos en 7 días: {review} por revisar, {deny} rechazados. Actualmente {reviewed} y {denied}."
	},
	to_pay: "Por liquidar",
	nothing_to_pay: "No hay liquidaciones pendientes",
	entries: "Entradas",
	earned: "Ganado",
	cash_kept: "Efectivo en mano",
	pay: "Liquidar",
	pay_what: "Anota una liquidación de {amount}. La transferencia tienes que hacerla tú.",
	pay_in_what: "Anota {amount}: efectivo que ha ingresado el repartidor.",
	on_statement: "Como en el extracto, por ejemplo «semana 12».",
	book: "Anotar el pago",
	booked: "El pago se ha anotado.",
	no_payouts: "Aún no hay liquidaciones",
	books_of: "Pedido o cuenta",
	books_hint: "Un ID o uno de: platform, gateway, till, bank, tax, disputed.",
	as_table: "Descargar CSV",
	no_entries: "No se han encontrado entradas",
	what: "Concepto",
	postings: "Cambios de saldo",
	last_entry: "Última entrada",
	seal: "Hash",
	audit_more: "Cada entrada contiene el hash de la anterior, para detectar cambios en entradas antiguas.",
	actor: "Usuario",
	subject: "Asunto",
	command: "Acción",
	entry: "Entrada",
	verdict: "Resultado",
	level: "Nivel {level}",
	held: "Dirección mantiene la ciudad en este nivel.",
	rises_at: "Pasa al siguiente nivel automáticamente el {date} a las {time}.",
	waits_for: "El siguiente nivel espera a: {what}.",
	hold: "Mantener este nivel",
	hold_what: "La ciudad se queda en este nivel hasta que dirección permita el siguiente. Los nodos aún pueden volver a una versión anterior.",
	release: "Permitir el siguiente nivel",
	release_what: "La ciudad pasa al siguiente nivel cuando todos los nodos lo admitan. Después ninguno puede volver a una versión anterior.",
	transfer: "Cambiar el líder",
	transfer_what: "El nodo {id} pasa a ser el líder. Los pedidos esperan un momento y no se pierde ninguno.",
	transfer_none: "No responde ningún otro nodo.",
	node: "Nodo {id}",
	no_answer: "No responde",
	not_ready: "No está listo",
	ready_but: "Listo, con avisos",
	ready: "Listo",
	release_name: "Versión",
	supports: "Admite el nivel",
	lag: "Entradas de retraso",
	applied: "Última entrada",
	index_at: "Índice de búsqueda en",
	test_only: "Solo para pruebas"
};
// src/core/texts/desk-city/fr.ts
var fr$2 = {
	zones: "Zones",
	fees: "Frais",
	policy: "Remboursements et pourboires",
	settings: "Délais et paie",
	taxes: "Taxes",
	holidays: "Jours fériés",
	coupons: "Codes promo",
	rules: "Règles antifraude",
	payouts: "Versements",
	books: "Grand livre",
	audit: "Registre",
	nodes: "Nœuds",
	only_operators: "Seule la direction peut modifier ceci.",
	planned_from: "S’applique à partir du {date}, {time}. D’ici là, les réglages actuels restent valables.",
	others_changed: "Quelqu’un d’autre a modifié ces réglages",
	yours_stays: "votre valeur est conservée",
	not_saved: "Vos changements ne sont pas encore appliqués.",
	take_back: "Abandonner les changements",
	try_out: "Aperçu",
	put_in_force: "Appliquer les changements",
	put_what: "Les changements s’appliquent à toutes les commandes passées ensuite.",
	in_force: "Les changements sont enregistrés.",
	from_day: "Date de début",
	at_once: "Laissez vide pour commencer maintenant. Cela remplace les changements prévus.",
	would_have: {
		one: "Pour la dernière commande : {dearer} plus chère, {cheaper} moins chère.",
		other: "Sur les {count} dernières commandes, {dearer} auraient été plus chères et {cheaper} moins chères."
	},
	would_not_deliver: {
		one: "Une n’aurait pas été livrée.",
		other: "{count} n’auraient pas été livrées."
	},
	totals: "Total : {after} au lieu de {before}.",
	none: "Laissez vide pour ne pas fixer de limite.",
	count: "nombre",
	no_number: "Saisissez un nombre valide.",
	add: "Ajouter",
	remove: "Retirer",
	change: "Modifier",
	no_zones: "Sans zones, chaque restaurant fixe sa propre zone de livraison.",
	add_zone: "Ajouter une zone",
	new_zone: "Nouvelle zone",
	remove_zone: "Retirer la zone",
	corner: "Point {number}",
	add_corner: "Ajouter un point",
	remove_corner: "Retirer le point",
	way_fee: "Frais de livraison standard",
	platform_fee: "Frais de la plateforme",
	peaks: "Heures de pointe",
	add_peak: "Ajouter des heures de pointe",
	surcharge: "Supplément de livraison",
	no_hours: "Saisissez les heures ainsi : 18:00-22:00.",
	tax_included: "Les prix incluent la taxe",
	tax_included_more: "Sinon, elle s’ajoute au total.",
	new_class: "Nouvelle classe de taxe",
	fees_class: "Classe de taxe des frais",
	no_holidays: "Pas encore de jours fériés. Les restaurants ouvrent comme d’habitude.",
	code: "Code",
	code_hint: "De 3 à 40 lettres et chiffres.",
	gives: "Réduction",
	free_delivery: "livraison offerte",
	up_to: "{share}, au plus {amount}",
	used: "Utilisé",
	cost: "Coût",
	is_off: "Inactif",
	is_over: "Expiré",
	is_good: "Valable",
	add_coupon: "Ajouter un code",
	no_coupons: "Pas encore de codes promo",
	coupon_saved: "Le code est enregistré.",
	first_order: "Seulement pour la première commande",
	public_coupon: "Montrer à tous comme offre",
	payer: "Payé par",
	switched_off: "Inactif",
	rule: "Règle",
	from_number: "Seuil",
	worth: "Points",
	mode: "Mode",
	unreviewed: "Si personne ne vérifie à temps",
	rules_would: {
		one: "Sur une commande : {review} à vérifier, {deny} refusées. Actuellement {reviewed} et {denied}.",
		other: "Sur {count} commandes en 7 jours : {review} à vérifier, {deny} refusées. Actuellement {reviewed} et {denied}."
	},
	to_pay: "À verser",
	nothing_to_pay: "Aucun versement à effectuer",
	entries: "Entrées",
	earned: "Gagné",
	cash_kept: "Espèces en main",
	pay: "Verser",
	pay_what: "Enregistre un versement de {amount}. Vous devez faire le virement vous-même.",
	pay_in_what: "Enregistre {amount} en espèces que le livreur a remises.",
	on_statement: "Comme sur le relevé, par exemple « semaine 12 ».",
	book: "Enregistrer le paiement",
	booked: "Le paiement est enregistré.",
	no_payouts: "Pas encore de versements",
	books_of: "Commande ou compte",
	books_hint: "Un ID ou l’un de : platform, gateway, till, bank, tax, disputed.",
	as_table: "Télécharger en CSV",
	no_entries: "Aucune entrée trouvée",
	what: "Opération",
	postings: "Mouvements de solde",
	last_entry: "Dernière entrée",
	seal: "Hachage",
	audit_more: "Chaque entrée contient le hachage de la précédente, pour détecter toute modification d’anciennes entrées.",
	actor: "Utilisateur",
	subject: "Objet",
	command: "Action",
	entry: "Entrée",
	verdict: "Résultat",
	level: "Niveau {level}",
	held: "La direction maintient la ville à ce niveau.",
	rises_at: "Passe automatiquement au niveau suivant le {date} à {time}.",
	waits_for: "Le niveau suivant attend : {what}.",
	hold: "Rester à ce niveau",
	hold_what: "La ville reste à ce niveau jusqu’à ce que la direction autorise le suivant. Les nœuds peuvent encore revenir à une ancienne version.",
	release: "Autoriser le niveau suivant",
	release_what: "La ville passe au niveau suivant quand tous les nœuds le prennent en charge. Ensuite, aucun ne peut revenir à une ancienne version.",
	transfer: "Changer le leader",
	transfer_what: "Le nœud {id} devient le leader. Les commandes attendent un instant, aucune n’est perdue.",
	transfer_none: "Aucun autre nœud ne répond.",
	node: "Nœud {id}",
	no_answer: "Ne répond pas",
	not_ready: "Pas prêt",
	ready_but: "Prêt, avec avertissements",
	ready: "Prêt",
	release_name: "Version",
	supports: "Prend en charge le niveau",
	lag: "Entrées de retard",
	applied: "Dernière entrée",
	index_at: "Index de recherche à",
	test_only: "Seulement pour les tests"
};
// src/core/texts/desk-city/pt.ts
var pt$2 = {
	zones: "Zonas",
	fees: "Taxas",
	policy: "Reembolsos e gorjetas",
	settings: "Tempos e pagamentos",
	taxes: "Impostos",
	holidays: "Feriados",
	coupons: "Cupões",
	rules: "Regras de fraude",
	payouts: "Pagamentos",
	books: "Livro-razão",
	audit: "Registo",
	nodes: "Nós",
	only_operators: "Só a direção pode alterar isto.",
	planned_from: "Aplica-se a partir de {date}, {time}. Até lá valem as definições atuais.",
	others_changed: "Outra pessoa alterou estas definições",
	yours_stays: "mantém-se o seu valor",
	not_saved: "Tem alterações por aplicar.",
	take_back: "Descartar as alterações",
	try_out: "Pré-visualizar",
	put_in_force: "Aplicar as alterações",
	put_what: "As alterações aplicam-se a todas as encomendas feitas depois.",
	in_force: "As alterações foram guardadas.",
	from_day: "Data de início",
	at_once: "Deixe vazio para começar agora. Substitui as alterações previstas antes.",
	would_have: {
		one: "Com a última encomenda: {dearer} mais cara, {cheaper} mais barata.",
		other: "Das últimas {count} encomendas, {dearer} seriam mais caras e {cheaper} mais baratas."
	},
	would_not_deliver: {
		one: "Uma não seria entregue.",
		other: "{count} não seriam entregues."
	},
	totals: "Total: {after} em vez de {before}.",
	none: "Deixe vazio para não ter limite.",
	count: "número",
	no_number: "Escreva um número válido.",
	add: "Acrescentar",
	remove: "Retirar",
	change: "Editar",
	no_zones: "Sem zonas, cada restaurante define a sua própria área de entrega.",
	add_zone: "Acrescentar uma zona",
	new_zone: "Zona nova",
	remove_zone: "Retirar a zona",
	corner: "Ponto {number}",
	add_corner: "Acrescentar um ponto",
	remove_corner: "Retirar o ponto",
	way_fee: "Taxa de entrega padrão",
	platform_fee: "Taxas da plataforma",
	peaks: "Horas de ponta",
	add_peak: "Acrescentar horas de ponta",
	surcharge: "Acréscimo na entrega",
	no_hours: "Escreva as horas assim: 18:00-22:00.",
	tax_included: "Os preços incluem o imposto",
	tax_included_more: "Se não, é somado ao total.",
	new_class: "Nova classe de imposto",
	fees_class: "Classe de imposto das taxas",
	no_holidays: "Ainda não há feriados. Os restaurantes abrem como num dia normal.",
	code: "Código",
	code_hint: "De 3 a 40 letras e algarismos.",
	gives: "Desconto",
	free_delivery: "entrega grátis",
	up_to: "{share}, no máximo {amount}",
	used: "Usado",
	cost: "Custo",
	is_off: "Inativo",
	is_over: "Expirado",
	is_good: "Válido",
	add_coupon: "Acrescentar um cupão",
	no_coupons: "Ainda não há cupões",
	coupon_saved: "O cupão está guardado.",
	first_order: "Só para a primeira encomenda",
	public_coupon: "Mostrar a todos como promoção",
	payer: "Pago por",
	switched_off: "Inativo",
	rule: "Regra",
	from_number: "Limiar",
	worth: "Pontos",
	mode: "Modo",
	unreviewed: "Se ninguém rever a tempo",
	rules_would: {
		one: "De uma encomenda: {review} para rever, {deny} recusadas. Atualmente {reviewed} e {denied}.",
		other: "De {count} encomendas em 7 dias: {review} para rever, {deny} recusadas. Atualmente {reviewed} e {denied}."
	},
	to_pay: "Por pagar",
	nothing_to_pay: "Sem pagamentos pendentes",
	entries: "Entradas",
	earned: "Ganho",
	cash_kept: "Dinheiro em mão",
	pay: "Pagar",
	pay_what: "Regista um pagamento de {amount}. A transferência tem de ser feita por si.",
	pay_in_what: "Regista {amount}: dinheiro que o estafeta entregou.",
	on_statement: "Como no extrato, por exemplo “semana 12”.",
	book: "Registar o pagamento",
	booked: "O pagamento foi registado.",
	no_payouts: "Ainda não há pagamentos",
	books_of: "Encomenda ou conta",
	books_hint: "Um ID ou um de: platform, gateway, till, bank, tax, disputed.",
	as_table: "Descarregar CSV",
	no_entries: "Nenhuma entrada encontrada",
	what: "Movimento",
	postings: "Alterações de saldo",
	last_entry: "Última entrada",
	seal: "Hash",
	audit_more: "Cada entrada contém o hash da anterior, para detetar alterações em entradas antigas.",
	actor: "Utilizador",
	subject: "Assunto",
	command: "Ação",
	entry: "Entrada",
	verdict: "Resultado",
	level: "Nível {level}",
	held: "A direção mantém a cidade neste nível.",
	rises_at: "Passa ao próximo nível automaticamente em {date} às {time}.",
	waits_for: "O próximo nível espera por: {what}.",
	hold: "Manter este nível",
	hold_what: "A cidade fica neste nível até a direção permitir o próximo. Os nós ainda podem voltar a uma versão anterior.",
	release: "Permitir o próximo nível",
	release_what: "A cidade passa ao próximo nível quando todos os nós o suportarem. Depois nenhum pode voltar a uma versão anterior.",
	transfer: "Mudar o líder",
	transfer_what: "O nó {id} passa a ser o líder. As encomendas esperam um momento e nenhuma se perde.",
	transfer_none: "Nenhum outro nó responde.",
	node: "Nó {id}",
	no_answer: "Não responde",
	not_ready: "Não está pronto",
	ready_but: "Pronto, com avisos",
	ready: "Pronto",
	release_name: "Versão",
	supports: "Suporta o nível",
	lag: "Entradas de atraso",
	applied: "Última entrada",
	index_at: "Índice de pesquisa em",
	test_only: "Só para testes"
};
// src/core/texts/desk-city/index.ts
var t$1 = speak({
	de: {
		...de$3,
		...de$2
	},
	en: {
		...en$3,
		...en$2
	},
	es: {
		...es$3,
		...es$2
	},
	fr: {
		...fr$3,
		...fr$2
	},
	pt: {
		...pt$3,
		...pt$2
	}
});
// src/desk/city/audit.tsx
var idOf$1 = (id) => {
	if (!id) return void 0;
	const page = pageOf(id);
	return page ? a("a", {
		href: page,
		children: shortOf(id)
	}) : id;
};
var Audit = () => {
	const [actor, subject, command] = [
		useText(),
		useText(),
		useText()
	];
	const asked = useSignal({});
	const rows = useRows(JSON.stringify(asked.value), (cursor) => call("GET /v1/admin/audit/find", { query: {
		...asked.value,
		cursor,
		limit: 100
	} }));
	const find = (event) => {
		event.preventDefault();
		const text = (value) => value.trim() || void 0;
		asked.value = {
			actor: text(actor.value),
			subject: text(subject.value),
			command: text(command.value)
		};
	};
	return a("div", {
		class: "stack",
		children: [
			a(Shown, {
				name: "audit",
				read: () => answer("GET /v1/admin/audit/head"),
				children: ({ index, at, hash }) => a("section", {
					class: "card",
					children: [a(Facts, { of: [[t$1("last_entry"), `${index} · ${date(at)}, ${time(at)}`], [t$1("seal"), a("code", { children: hash }, "seal")]] }), a("p", {
						class: "soft small",
						children: t$1("audit_more")
					})]
				})
			}),
			a("form", {
				class: "fields",
				onSubmit: find,
				children: [
					a(Field, {
						label: t$1("actor"),
						value: actor,
						placeholder: "acc_…",
						autocomplete: "off"
					}),
					a(Field, {
						label: t$1("subject"),
						value: subject,
						placeholder: "ord_…",
						autocomplete: "off"
					}),
					a(Field, {
						label: t$1("command"),
						value: command,
						placeholder: "refund_order",
						autocomplete: "off"
					}),
					a("div", {
						class: "all",
						children: a(Submit, {
							kind: "plain",
							icon: "search",
							children: t$1("find")
						})
					})
				]
			}),
			a(Tabled, {
				label: t$1("audit"),
				of: rows,
				keyOf: ({ index }) => `${index}`,
				empty: {
					icon: "shield",
					title: t$1("no_entries")
				},
				columns: [
					{
						text: t$1("entry"),
						width: "6rem",
						show: ({ index }) => index
					},
					{
						text: t$1("when"),
						width: 1.2,
						show: ({ at }) => `${day(at)}, ${time(at)}`
					},
					{
						text: t$1("actor"),
						show: (entry) => idOf$1(entry.actor)
					},
					{
						text: t$1("command"),
						width: 1.3,
						show: (entry) => entry.command.replaceAll("_", " ")
					},
					{
						text: t$1("subject"),
						show: (entry) => idOf$1(entry.subject)
					},
					{
						text: t$1("reason"),
						width: 2,
						show: (entry) => a("bdi", { children: entry.reason })
					},
					{
						text: t$1("verdict"),
						show: ({ verdict }) => a(Badge, {
							kind: verdict === "yes" ? "good" : "plain",
							children: verdict
						})
					}
				]
			})
		]
	});
};
// src/core/texts/desk-terms/de.ts
var de$1 = {
	case_open: "Offen",
	case_allowed: "Erlaubt",
	case_denied: "Abgelehnt",
	case_moot: "Vor der Entscheidung beendet",
	fraud_allow: "Erlauben",
	fraud_deny: "Ablehnen",
	signal_account_orders_hour: "Bestellungen dieser Person in einer Stunde",
	signal_account_orders_day: "Bestellungen dieser Person an einem Tag",
	signal_account_orders_week: "Bestellungen dieser Person in einer Woche",
	signal_device_orders_hour: "Bestellungen von diesem Gerät in einer Stunde",
	signal_device_orders_day: "Bestellungen von diesem Gerät an einem Tag",
	signal_card_orders_hour: "Bestellungen mit dieser Karte in einer Stunde",
	signal_card_orders_day: "Bestellungen mit dieser Karte an einem Tag",
	signal_address_orders_hour: "Bestellungen an diese Adresse in einer Stunde",
	signal_address_orders_day: "Bestellungen an diese Adresse an einem Tag",
	signal_device_accounts: "Personen, die von diesem Gerät bestellten",
	signal_card_accounts: "Personen, die mit dieser Karte bestellten",
	signal_address_accounts: "Personen, die an diese Adresse bestellten",
	signal_new_account_total: "Bestellsumme eines heute erstellten Kontos",
	signal_coupon_by_others: "Gutscheine, die andere mit diesem Gerät oder dieser Karte nutzten",
	signal_declines_hour: "Abgelehnte Karten in einer Stunde",
	signal_declines_day: "Abgelehnte Karten an einem Tag",
	signal_refund_permille: "Anteil der Bestellungen mit Erstattung",
	signal_claim_permille: "Anteil der Bestellungen mit Beschwerde",
	signal_total_percent_of_median: "Summe im Vergleich zur üblichen",
	signal_refused_on_the_way: "Bestellungen, die abgelehnt wurden, als das Essen unterwegs war",
	signal_same_courier_week: "Lieferungen durch denselben Kurier in einer Woche",
	signal_shares_device_with_courier: "Kuriere, die dieses Gerät nutzen",
	signal_like_banned: "Gerät, Karte oder Adresse einer gesperrten Person",
	signal_throwaway_mail: "Wegwerf-Adresse",
	signal_no_device: "Neues Konto ohne Geräte-ID",
	signal_impossible_ride_permille: "Anteil unmöglich schneller Fahrten",
	mode_shadow: "Nur beobachten",
	mode_enforce: "Bestellungen blockieren",
	mode_more_shadow: "Punkte werden gespeichert. Keine Bestellung wird angehalten.",
	mode_more_enforce: "Verdächtige Bestellungen warten auf deine Prüfung oder werden abgelehnt.",
	unreviewed_cancel: "Bestellung stornieren",
	unreviewed_release: "Bestellung erlauben",
	holder_platform: "Plattform",
	holder_gateway: "Zahlungsanbieter",
	holder_till: "Bargeld",
	holder_bank: "Bank",
	holder_tax: "Steuern",
	holder_disputed: "Angefochten",
	posting_dishes: "Gerichte",
	posting_coupon: "Gutschein",
	posting_commission: "Provision",
	posting_delivery_fee: "Liefergebühr",
	posting_fees: "Gebühren",
	posting_tax: "Steuer",
	posting_tip: "Trinkgeld",
	posting_delivery_base: "für die Lieferung",
	posting_distance: "für die Strecke",
	posting_call_out: "Fahrt ohne Zustellung",
	posting_loss: "Verlust",
	posting_capture: "Karte",
	posting_cash: "bar",
	posting_refund: "Erstattung",
	posting_dispute: "Anfechtung",
	posting_debt: "Schuld",
	posting_payout: "Auszahlung",
	ledger_order_ended: "Bestellung beendet",
	ledger_captured: "Mit Karte bezahlt",
	ledger_captured_unowed: "Zu viel eingezogen",
	ledger_cash_collected: "Bar bezahlt",
	ledger_tip_captured: "Trinkgeld",
	ledger_refunded: "Erstattung",
	ledger_refunded_by_hand: "Erstattung in bar",
	ledger_refund_returned: "Erstattung fehlgeschlagen und zurückgebucht",
	ledger_dispute_opened: "Anfechtung begonnen",
	ledger_dispute_won: "Anfechtung gewonnen",
	ledger_dispute_lost: "Anfechtung verloren",
	ledger_debt_paid: "Schuld bezahlt",
	ledger_debt_forgiven: "Schuld erlassen",
	ledger_paid_out: "Ausgezahlt",
	gives_percent: "Prozent",
	gives_fixed: "Ein Betrag",
	gives_free_delivery: "Freie Lieferung",
	node_leader: "Leader",
	node_follower: "Follower",
	node_candidate: "Kandidat",
	node_learner: "Holt auf",
	node_stopped: "Angehalten",
	field_base: "Grundgebühr",
	field_included_m: "Enthaltene Strecke",
	field_per_100m: "Je weitere 100 m",
	field_free_from: "Frei ab",
	field_service: "Servicegebühr",
	field_service_millionths: "Prozentsatz der Gerichte",
	field_service_at_most: "Maximale Servicegebühr",
	field_small_below: "Kleine Bestellung unter",
	field_small_fee: "Gebühr für kleine Bestellungen",
	field_bag: "Tüte",
	field_minimum: "Mindestbestellwert",
	field_per_person: "Nutzungen je Person",
	field_total: "Nutzungen insgesamt",
	field_budget: "Budget",
	field_amount: "Betrag",
	field_millionths: "Prozentsatz der Gerichte",
	field_up_to: "Maximum",
	field_review_from: "Punkte zum Prüfen",
	field_deny_from: "Punkte zum Ablehnen",
	field_review_s: "Sekunden zum Prüfen",
	field_quote_ms: "Preis gültig für",
	field_pay_by_ms: "Zeit zum Zahlen",
	field_accept_ms: "Zeit für die Antwort der Küche",
	field_substitution_ms: "Zeit für die Antwort auf einen Vorschlag",
	field_no_courier_ms: "Storniert ohne Kurier nach",
	field_pin_from: "PIN an der Tür für Bestellungen ab",
	field_alert_push_ms: "Tablets klingeln wieder nach",
	field_alert_sms_ms: "SMS nach",
	field_alert_call_ms: "Anruf nach",
	field_alert_operators_ms: "Leitung wird informiert nach",
	field_offer_ms: "Zeit für die Antwort auf ein Angebot",
	field_courier_base: "Lohn je Lieferung",
	field_courier_per_km: "Lohn je Kilometer",
	field_callout_fee: "Lohn für eine Fahrt ohne Zustellung",
	field_commission_millionths: "Provision auf Gerichte",
	field_claim_answer_ms: "Zeit für die Antwort auf eine Beschwerde",
	field_claim_limit: "Automatische Erstattung bis",
	field_late_cancel_ms: "Kostenlos stornieren ab einer Verspätung von",
	field_no_courier_cancel_ms: "Ohne Kurier ab einer Verspätung von",
	field_commission_back_millionths: "Bei Erstattung zurückgegebene Provision",
	field_courier_loss_millionths: "Höchster Abzug vom Lohn einer Lieferung",
	field_tip_limit_millionths: "Höchstes Trinkgeld, vom Bestellwert",
	field_tip_ms: "Zeit für Trinkgeld",
	empty_base: "Leer lassen für die Gebühr des Restaurants.",
	empty_free_from: "Leer lassen für nie.",
	empty_pin_from: "Leer lassen für nie.",
	group_orders: "Bestellungen",
	group_alerts: "Wenn eine Küche nicht reagiert",
	group_couriers: "Kuriere",
	group_money: "Geld"
};
// src/core/texts/desk-terms/en.ts
var en$1 = {
	case_open: "To decide",
	case_allowed: "Allowed",
	case_denied: "Rejected",
	case_moot: "Ended before a decision",
	fraud_allow: "Allow",
	fraud_deny: "Reject",
	signal_account_orders_hour: "Orders of this person in an hour",
	signal_account_orders_day: "Orders of this person in a day",
	signal_account_orders_week: "Orders of this person in a week",
	signal_device_orders_hour: "Orders from this device in an hour",
	signal_device_orders_day: "Orders from this device in a day",
	signal_card_orders_hour: "Orders with this card in an hour",
	signal_card_orders_day: "Orders with this card in a day",
	signal_address_orders_hour: "Orders to this address in an hour",
	signal_address_orders_day: "Orders to this address in a day",
	signal_device_accounts: "People who ordered from this device",
	signal_card_accounts: "People who ordered with this card",
	signal_address_accounts: "People who ordered to this address",
	signal_new_account_total: "Order total of an account created today",
	signal_coupon_by_others: "Coupons that other people used with this device or card",
	signal_declines_hour: "Declined cards in an hour",
	signal_declines_day: "Declined cards in a day",
	signal_refund_permille: "Share of orders with a refund",
	signal_claim_permille: "Share of orders with a complaint",
	signal_total_percent_of_median: "Order total compared with their usual one",
	signal_refused_on_the_way: "Orders refused while the food was on its way",
	signal_same_courier_week: "Deliveries by the same courier in a week",
	signal_shares_device_with_courier: "Couriers who use this device",
	signal_like_banned: "Device, card or address of a banned person",
	signal_throwaway_mail: "Disposable e-mail address",
	signal_no_device: "New account without a device ID",
	signal_impossible_ride_permille: "Share of impossibly fast trips",
	mode_shadow: "Monitor only",
	mode_enforce: "Block orders",
	mode_more_shadow: "Points are recorded. No order is stopped.",
	mode_more_enforce: "Suspicious orders wait for your review or are rejected.",
	unreviewed_cancel: "Cancel the order",
	unreviewed_release: "Allow the order",
	holder_platform: "Platform",
	holder_gateway: "Payment gateway",
	holder_till: "Cash",
	holder_bank: "Bank",
	holder_tax: "Taxes",
	holder_disputed: "Disputed",
	posting_dishes: "dishes",
	posting_coupon: "coupon",
	posting_commission: "commission",
	posting_delivery_fee: "delivery fee",
	posting_fees: "fees",
	posting_tax: "tax",
	posting_tip: "tip",
	posting_delivery_base: "for the delivery",
	posting_distance: "for the distance",
	posting_call_out: "trip without delivery",
	posting_loss: "loss",
	posting_capture: "card",
	posting_cash: "cash",
	posting_refund: "refund",
	posting_dispute: "dispute",
	posting_debt: "debt",
	posting_payout: "payout",
	ledger_order_ended: "Order ended",
	ledger_captured: "Paid by card",
	ledger_captured_unowed: "Charged too much",
	ledger_cash_collected: "Paid in cash",
	ledger_tip_captured: "Tip",
	ledger_refunded: "Refund",
	ledger_refunded_by_hand: "Refund in cash",
	ledger_refund_returned: "Refund failed and returned",
	ledger_dispute_opened: "Dispute opened",
	ledger_dispute_won: "Dispute won",
	ledger_dispute_lost: "Dispute lost",
	ledger_debt_paid: "Debt paid",
	ledger_debt_forgiven: "Debt forgiven",
	ledger_paid_out: "Paid out",
	gives_percent: "Percent",
	gives_fixed: "An amount",
	gives_free_delivery: "Free delivery",
	node_leader: "Leader",
	node_follower: "Follower",
	node_candidate: "Candidate",
	node_learner: "Catching up",
	node_stopped: "Stopped",
	field_base: "Base fee",
	field_included_m: "Distance included",
	field_per_100m: "Each additional 100 m",
	field_free_from: "Free from",
	field_service: "Service fee",
	field_service_millionths: "Percentage of the dishes",
	field_service_at_most: "Service fee limit",
	field_small_below: "Small order below",
	field_small_fee: "Fee for small orders",
	field_bag: "Bag",
	field_minimum: "Minimum order",
	field_per_person: "Uses per person",
	field_total: "Total uses",
	field_budget: "Budget",
	field_amount: "Amount",
	field_millionths: "Percentage of the dishes",
	field_up_to: "Maximum",
	field_review_from: "Points to review an order",
	field_deny_from: "Points to reject an order",
	field_review_s: "Seconds to review it",
	field_quote_ms: "Price valid for",
	field_pay_by_ms: "Time to pay",
	field_accept_ms: "Time for the kitchen to answer",
	field_substitution_ms: "Time to answer a suggested change",
	field_no_courier_ms: "Cancelled without a courier after",
	field_pin_from: "PIN at the door for orders from",
	field_alert_push_ms: "Tablets ring again after",
	field_alert_sms_ms: "SMS after",
	field_alert_call_ms: "Call after",
	field_alert_operators_ms: "Operators are informed after",
	field_offer_ms: "Time to answer an offer",
	field_courier_base: "Pay for each delivery",
	field_courier_per_km: "Pay for each kilometre",
	field_callout_fee: "Pay for a trip without delivery",
	field_commission_millionths: "Commission on dishes",
	field_claim_answer_ms: "Time to answer a complaint",
	field_claim_limit: "Automatic refund up to",
	field_late_cancel_ms: "Free cancelling from a delay of",
	field_no_courier_cancel_ms: "Without a courier, from a delay of",
	field_commission_back_millionths: "Commission given back with a refund",
	field_courier_loss_millionths: "Highest loss of a courier, of the delivery’s pay",
	field_tip_limit_millionths: "Highest tip, of the order’s price",
	field_tip_ms: "Time to tip",
	empty_base: "Leave empty for the restaurant’s own fee.",
	empty_free_from: "Leave empty for never.",
	empty_pin_from: "Leave empty for never.",
	group_orders: "Orders",
	group_alerts: "When a kitchen does not respond",
	group_couriers: "Couriers",
	group_money: "Money"
};
// src/core/texts/desk-terms/es.ts
var es$1 = {
	case_open: "Por decidir",
	case_allowed: "Permitidos",
	case_denied: "Rechazados",
	case_moot: "Terminados sin decisión",
	fraud_allow: "Permitir",
	fraud_deny: "Rechazar",
	signal_account_orders_hour: "Pedidos de esta persona en una hora",
	signal_account_orders_day: "Pedidos de esta persona en un día",
	signal_account_orders_week: "Pedidos de esta persona en una semana",
	signal_device_orders_hour: "Pedidos desde este dispositivo en una hora",
	signal_device_orders_day: "Pedidos desde este dispositivo en un día",
	signal_card_orders_hour: "Pedidos con esta tarjeta en una hora",
	signal_card_orders_day: "Pedidos con esta tarjeta en un día",
	signal_address_orders_hour: "Pedidos a esta dirección en una hora",
	signal_address_orders_day: "Pedidos a esta dirección en un día",
	signal_device_accounts: "Personas que pidieron desde este dispositivo",
	signal_card_accounts: "Personas que pidieron con esta tarjeta",
	signal_address_accounts: "Personas que pidieron a esta dirección",
	signal_new_account_total: "Total del pedido de una cuenta creada hoy",
	signal_coupon_by_others: "Cupones que otros usaron con este dispositivo o tarjeta",
	signal_declines_hour: "Tarjetas rechazadas en una hora",
	signal_declines_day: "Tarjetas rechazadas en un día",
	signal_refund_permille: "Parte de los pedidos con reembolso",
	signal_claim_permille: "Parte de los pedidos con queja",
	signal_total_percent_of_median: "Total comparado con el habitual",
	signal_refused_on_the_way: "Pedidos rechazados con la comida en camino",
	signal_same_courier_week: "Entregas del mismo repartidor en una semana",
	signal_shares_device_with_courier: "Repartidores que usan este dispositivo",
	signal_like_banned: "Dispositivo, tarjeta o dirección de alguien bloqueado",
	signal_throwaway_mail: "Correo desechable",
	signal_no_device: "Cuenta nueva sin ID de dispositivo",
	signal_impossible_ride_permille: "Parte de trayectos imposiblemente rápidos",
	mode_shadow: "Solo observar",
	mode_enforce: "Bloquear pedidos",
	mode_more_shadow: "Los puntos se guardan. No se detiene ningún pedido.",
	mode_more_enforce: "Los pedidos sospechosos esperan tu revisión o se rechazan.",
	unreviewed_cancel: "Cancelar el pedido",
	unreviewed_release: "Permitir el pedido",
	holder_platform: "Plataforma",
	holder_gateway: "Pasarela de pago",
	holder_till: "Efectivo",
	holder_bank: "Banco",
	holder_tax: "Impuestos",
	holder_disputed: "En disputa",
	posting_dishes: "platos",
	posting_coupon: "cupón",
	posting_commission: "comisión",
	posting_delivery_fee: "envío",
	posting_fees: "gastos",
	posting_tax: "impuestos",
	posting_tip: "propina",
	posting_delivery_base: "por la entrega",
	posting_distance: "por la distancia",
	posting_call_out: "viaje sin entrega",
	posting_loss: "pérdida",
	posting_capture: "tarjeta",
	posting_cash: "efectivo",
	posting_refund: "reembolso",
	posting_dispute: "disputa",
	posting_debt: "deuda",
	posting_payout: "liquidación",
	ledger_order_ended: "Pedido terminado",
	ledger_captured: "Pagado con tarjeta",
	ledger_captured_unowed: "Cobrado de más",
	ledger_cash_collected: "Pagado en efectivo",
	ledger_tip_captured: "Propina",
	ledger_refunded: "Reembolso",
	ledger_refunded_by_hand: "Reembolso en efectivo",
	ledger_refund_returned: "Reembolso fallido y devuelto",
	ledger_dispute_opened: "Disputa abierta",
	ledger_dispute_won: "Disputa ganada",
	ledger_dispute_lost: "Disputa perdida",
	ledger_debt_paid: "Deuda pagada",
	ledger_debt_forgiven: "Deuda perdonada",
	ledger_paid_out: "Liquidado",
	gives_percent: "Porcentaje",
	gives_fixed: "Un importe",
	gives_free_delivery: "Envío gratis",
	node_leader: "Líder",
	node_follower: "Seguidor",
	node_candidate: "Candidato",
	node_learner: "Se pone al día",
	node_stopped: "Parado",
	field_base: "Tarifa base",
	field_included_m: "Distancia incluida",
	field_per_100m: "Cada 100 m más",
	field_free_from: "Gratis desde",
	field_service: "Gastos de servicio",
	field_service_millionths: "Porcentaje de los platos",
	field_service_at_most: "Servicio máximo",
	field_small_below: "Pedido pequeño por debajo de",
	field_small_fee: "Recargo por pedido pequeño",
	field_bag: "Bolsa",
	field_minimum: "Pedido mínimo",
	field_per_person: "Usos por persona",
	field_total: "Usos en total",
	field_budget: "Presupuesto",
	field_amount: "Importe",
	field_millionths: "Porcentaje de los platos",
	field_up_to: "Máximo",
	field_review_from: "Puntos para revisar un pedido",
	field_deny_from: "Puntos para rechazar un pedido",
	field_review_s: "Segundos para revisarlo",
	field_quote_ms: "Precio válido durante",
	field_pay_by_ms: "Tiempo para pagar",
	field_accept_ms: "Tiempo de respuesta de la cocina",
	field_substitution_ms: "Tiempo para responder a una propuesta",
	field_no_courier_ms: "Se cancela sin repartidor tras",
	field_pin_from: "PIN en la puerta para pedidos desde",
	field_alert_push_ms: "Las tabletas suenan otra vez tras",
	field_alert_sms_ms: "SMS tras",
	field_alert_call_ms: "Llamada tras",
	field_alert_operators_ms: "Se avisa a dirección tras",
	field_offer_ms: "Tiempo para responder a una oferta",
	field_courier_base: "Pago por entrega",
	field_courier_per_km: "Pago por kilómetro",
	field_callout_fee: "Pago por un viaje sin entrega",
	field_commission_millionths: "Comisión sobre los platos",
	field_claim_answer_ms: "Tiempo para responder a una queja",
	field_claim_limit: "Reembolso automático hasta",
	field_late_cancel_ms: "Cancelación gratuita desde un retraso de",
	field_no_courier_cancel_ms: "Sin repartidor, desde un retraso de",
	field_commission_back_millionths: "Comisión devuelta con un reembolso",
	field_courier_loss_millionths: "Descuento máximo del pago de una entrega",
	field_tip_limit_millionths: "Propina máxima, sobre el precio del pedido",
	field_tip_ms: "Tiempo para dar propina",
	empty_base: "Déjalo vacío para usar la tarifa del restaurante.",
	empty_free_from: "Déjalo vacío para nunca.",
	empty_pin_from: "Déjalo vacío para nunca.",
	group_orders: "Pedidos",
	group_alerts: "Si una cocina no responde",
	group_couriers: "Repartidores",
	group_money: "Dinero"
};
// src/core/texts/desk-terms/fr.ts
var fr$1 = {
	case_open: "À décider",
	case_allowed: "Autorisés",
	case_denied: "Refusés",
	case_moot: "Terminés sans décision",
	fraud_allow: "Autoriser",
	fraud_deny: "Refuser",
	signal_account_orders_hour: "Commandes de cette personne en une heure",
	signal_account_orders_day: "Commandes de cette personne en un jour",
	signal_account_orders_week: "Commandes de cette personne en une semaine",
	signal_device_orders_hour: "Commandes de cet appareil en une heure",
	signal_device_orders_day: "Commandes de cet appareil en un jour",
	signal_card_orders_hour: "Commandes avec cette carte en une heure",
	signal_card_orders_day: "Commandes avec cette carte en un jour",
	signal_address_orders_hour: "Commandes à cette adresse en une heure",
	signal_address_orders_day: "Commandes à cette adresse en un jour",
	signal_device_accounts: "Personnes qui ont commandé avec cet appareil",
	signal_card_accounts: "Personnes qui ont commandé avec cette carte",
	signal_address_accounts: "Personnes qui ont commandé à cette adresse",
	signal_new_account_total: "Total de la commande d’un compte créé aujourd’hui",
	signal_coupon_by_others: "Codes que d’autres ont utilisés avec cet appareil ou cette carte",
	signal_declines_hour: "Cartes refusées en une heure",
	signal_declines_day: "Cartes refusées en un jour",
	signal_refund_permille: "Part des commandes remboursées",
	signal_claim_permille: "Part des commandes avec réclamation",
	signal_total_percent_of_median: "Total comparé au total habituel",
	signal_refused_on_the_way: "Commandes refusées alors que le repas était en route",
	signal_same_courier_week: "Livraisons du même livreur en une semaine",
	signal_shares_device_with_courier: "Livreurs qui utilisent cet appareil",
	signal_like_banned: "Appareil, carte ou adresse d’une personne bloquée",
	signal_throwaway_mail: "Adresse e-mail jetable",
	signal_no_device: "Nouveau compte sans ID d’appareil",
	signal_impossible_ride_permille: "Part des trajets impossibles car trop rapides",
	mode_shadow: "Observer seulement",
	mode_enforce: "Bloquer les commandes",
	mode_more_shadow: "Les points sont enregistrés. Aucune commande n’est bloquée.",
	mode_more_enforce: "Les commandes suspectes attendent votre vérification ou sont refusées.",
	unreviewed_cancel: "Annuler la commande",
	unreviewed_release: "Autoriser la commande",
	holder_platform: "Plateforme",
	holder_gateway: "Prestataire de paiement",
	holder_till: "Espèces",
	holder_bank: "Banque",
	holder_tax: "Taxes",
	holder_disputed: "Contesté",
	posting_dishes: "plats",
	posting_coupon: "code promo",
	posting_commission: "commission",
	posting_delivery_fee: "frais de livraison",
	posting_fees: "frais",
	posting_tax: "taxes",
	posting_tip: "pourboire",
	posting_delivery_base: "pour la livraison",
	posting_distance: "pour la distance",
	posting_call_out: "trajet sans livraison",
	posting_loss: "perte",
	posting_capture: "carte",
	posting_cash: "espèces",
	posting_refund: "remboursement",
	posting_dispute: "contestation",
	posting_debt: "dette",
	posting_payout: "versement",
	ledger_order_ended: "Commande terminée",
	ledger_captured: "Payée par carte",
	ledger_captured_unowed: "Encaissé en trop",
	ledger_cash_collected: "Payée en espèces",
	ledger_tip_captured: "Pourboire",
	ledger_refunded: "Remboursement",
	ledger_refunded_by_hand: "Remboursement en espèces",
	ledger_refund_returned: "Remboursement échoué et retourné",
	ledger_dispute_opened: "Contestation ouverte",
	ledger_dispute_won: "Contestation gagnée",
	ledger_dispute_lost: "Contestation perdue",
	ledger_debt_paid: "Dette payée",
	ledger_debt_forgiven: "Dette remise",
	ledger_paid_out: "Versé",
	gives_percent: "Pourcentage",
	gives_fixed: "Un montant",
	gives_free_delivery: "Livraison offerte",
	node_leader: "Leader",
	node_follower: "Suiveur",
	node_candidate: "Candidat",
	node_learner: "Rattrape",
	node_stopped: "Arrêté",
	field_base: "Tarif de base",
	field_included_m: "Distance comprise",
	field_per_100m: "Chaque 100 m de plus",
	field_free_from: "Offerte à partir de",
	field_service: "Frais de service",
	field_service_millionths: "Pourcentage des plats",
	field_service_at_most: "Frais de service maximaux",
	field_small_below: "Petite commande en dessous de",
	field_small_fee: "Frais de petite commande",
	field_bag: "Sac",
	field_minimum: "Minimum de commande",
	field_per_person: "Usages par personne",
	field_total: "Usages en tout",
	field_budget: "Budget",
	field_amount: "Montant",
	field_millionths: "Pourcentage des plats",
	field_up_to: "Maximum",
	field_review_from: "Points pour vérifier une commande",
	field_deny_from: "Points pour refuser une commande",
	field_review_s: "Secondes pour la vérifier",
	field_quote_ms: "Prix valable pendant",
	field_pay_by_ms: "Temps pour payer",
	field_accept_ms: "Temps de réponse de la cuisine",
	field_substitution_ms: "Temps pour répondre à une proposition",
	field_no_courier_ms: "Annulée sans livreur après",
	field_pin_from: "Code PIN à la porte pour les commandes dès",
	field_alert_push_ms: "Les tablettes sonnent encore après",
	field_alert_sms_ms: "SMS après",
	field_alert_call_ms: "Appel après",
	field_alert_operators_ms: "La direction est prévenue après",
	field_offer_ms: "Temps pour répondre à une offre",
	field_courier_base: "Paie par livraison",
	field_courier_per_km: "Paie par kilomètre",
	field_callout_fee: "Paie pour un trajet sans livraison",
	field_commission_millionths: "Commission sur les plats",
	field_claim_answer_ms: "Temps pour répondre à une réclamation",
	field_claim_limit: "Remboursement automatique jusqu’à",
	field_late_cancel_ms: "Annulation gratuite dès un retard de",
	field_no_courier_cancel_ms: "Sans livreur, dès un retard de",
	field_commission_back_millionths: "Commission rendue lors d’un remboursement",
	field_courier_loss_millionths: "Retenue maximale sur la paie d’une livraison",
	field_tip_limit_millionths: "Pourboire maximal, sur le prix de la commande",
	field_tip_ms: "Temps pour le pourboire",
	empty_base: "Laissez vide pour le tarif du restaurant.",
	empty_free_from: "Laissez vide pour jamais.",
	empty_pin_from: "Laissez vide pour jamais.",
	group_orders: "Commandes",
	group_alerts: "Si une cuisine ne répond pas",
	group_couriers: "Livreurs",
	group_money: "Argent"
};
// src/core/texts/desk-terms/pt.ts
var pt$1 = {
	case_open: "Por decidir",
	case_allowed: "Permitidos",
	case_denied: "Recusados",
	case_moot: "Terminados sem decisão",
	fraud_allow: "Permitir",
	fraud_deny: "Recusar",
	signal_account_orders_hour: "Encomendas desta pessoa numa hora",
	signal_account_orders_day: "Encomendas desta pessoa num dia",
	signal_account_orders_week: "Encomendas desta pessoa numa semana",
	signal_device_orders_hour: "Encomendas deste dispositivo numa hora",
	signal_device_orders_day: "Encomendas deste dispositivo num dia",
	signal_card_orders_hour: "Encomendas com este cartão numa hora",
	signal_card_orders_day: "Encomendas com este cartão num dia",
	signal_address_orders_hour: "Encomendas para esta morada numa hora",
	signal_address_orders_day: "Encomendas para esta morada num dia",
	signal_device_accounts: "Pessoas que encomendaram deste dispositivo",
	signal_card_accounts: "Pessoas que encomendaram com este cartão",
	signal_address_accounts: "Pessoas que encomendaram para esta morada",
	signal_new_account_total: "Total da encomenda de uma conta criada hoje",
	signal_coupon_by_others: "Cupões que outros usaram com este dispositivo ou cartão",
	signal_declines_hour: "Cartões recusados numa hora",
	signal_declines_day: "Cartões recusados num dia",
	signal_refund_permille: "Parte das encomendas com reembolso",
	signal_claim_permille: "Parte das encomendas com reclamação",
	signal_total_percent_of_median: "Total comparado com o habitual",
	signal_refused_on_the_way: "Encomendas recusadas com a comida a caminho",
	signal_same_courier_week: "Entregas do mesmo estafeta numa semana",
	signal_shares_device_with_courier: "Estafetas que usam este dispositivo",
	signal_like_banned: "Dispositivo, cartão ou morada de alguém bloqueado",
	signal_throwaway_mail: "E-mail descartável",
	signal_no_device: "Conta nova sem ID de dispositivo",
	signal_impossible_ride_permille: "Parte de trajetos impossivelmente rápidos",
	mode_shadow: "Só observar",
	mode_enforce: "Bloquear encomendas",
	mode_more_shadow: "Os pontos são guardados. Nenhuma encomenda é parada.",
	mode_more_enforce: "As encomendas suspeitas esperam pela sua revisão ou são recusadas.",
	unreviewed_cancel: "Cancelar a encomenda",
	unreviewed_release: "Permitir a encomenda",
	holder_platform: "Plataforma",
	holder_gateway: "Gateway de pagamento",
	holder_till: "Dinheiro",
	holder_bank: "Banco",
	holder_tax: "Impostos",
	holder_disputed: "Contestado",
	posting_dishes: "pratos",
	posting_coupon: "cupão",
	posting_commission: "comissão",
	posting_delivery_fee: "taxa de entrega",
	posting_fees: "taxas",
	posting_tax: "impostos",
	posting_tip: "gorjeta",
	posting_delivery_base: "pela entrega",
	posting_distance: "pela distância",
	posting_call_out: "viagem sem entrega",
	posting_loss: "perda",
	posting_capture: "cartão",
	posting_cash: "dinheiro",
	posting_refund: "reembolso",
	posting_dispute: "contestação",
	posting_debt: "dívida",
	posting_payout: "pagamento",
	ledger_order_ended: "Encomenda terminada",
	ledger_captured: "Paga com cartão",
	ledger_captured_unowed: "Cobrado a mais",
	ledger_cash_collected: "Paga em dinheiro",
	ledger_tip_captured: "Gorjeta",
	ledger_refunded: "Reembolso",
	ledger_refunded_by_hand: "Reembolso em dinheiro",
	ledger_refund_returned: "Reembolso falhado e devolvido",
	ledger_dispute_opened: "Contestação aberta",
	ledger_dispute_won: "Contestação ganha",
	ledger_dispute_lost: "Contestação perdida",
	ledger_debt_paid: "Dívida paga",
	ledger_debt_forgiven: "Dívida perdoada",
	ledger_paid_out: "Pago",
	gives_percent: "Percentagem",
	gives_fixed: "Um valor",
	gives_free_delivery: "Entrega grátis",
	node_leader: "Líder",
	node_follower: "Seguidor",
	node_candidate: "Candidato",
	node_learner: "A recuperar",
	node_stopped: "Parado",
	field_base: "Taxa base",
	field_included_m: "Distância incluída",
	field_per_100m: "Cada 100 m a mais",
	field_free_from: "Grátis a partir de",
	field_service: "Taxa de serviço",
	field_service_millionths: "Percentagem dos pratos",
	field_service_at_most: "Taxa de serviço máxima",
	field_small_below: "Encomenda pequena abaixo de",
	field_small_fee: "Taxa de encomenda pequena",
	field_bag: "Saco",
	field_minimum: "Pedido mínimo",
	field_per_person: "Usos por pessoa",
	field_total: "Usos no total",
	field_budget: "Orçamento",
	field_amount: "Valor",
	field_millionths: "Percentagem dos pratos",
	field_up_to: "Máximo",
	field_review_from: "Pontos para rever uma encomenda",
	field_deny_from: "Pontos para recusar uma encomenda",
	field_review_s: "Segundos para a rever",
	field_quote_ms: "Preço válido durante",
	field_pay_by_ms: "Tempo para pagar",
	field_accept_ms: "Tempo de resposta da cozinha",
	field_substitution_ms: "Tempo para responder a uma proposta",
	field_no_courier_ms: "Cancelada sem estafeta após",
	field_pin_from: "PIN à porta para encomendas desde",
	field_alert_push_ms: "Os tablets tocam de novo após",
	field_alert_sms_ms: "SMS após",
	field_alert_call_ms: "Chamada após",
	field_alert_operators_ms: "A direção é avisada após",
	field_offer_ms: "Tempo para responder a uma oferta",
	field_courier_base: "Pagamento por entrega",
	field_courier_per_km: "Pagamento por quilómetro",
	field_callout_fee: "Pagamento por uma viagem sem entrega",
	field_commission_millionths: "Comissão sobre os pratos",
	field_claim_answer_ms: "Tempo para responder a uma reclamação",
	field_claim_limit: "Reembolso automático até",
	field_late_cancel_ms: "Cancelamento gratuito a partir de um atraso de",
	field_no_courier_cancel_ms: "Sem estafeta, a partir de um atraso de",
	field_commission_back_millionths: "Comissão devolvida num reembolso",
	field_courier_loss_millionths: "Desconto máximo no pagamento de uma entrega",
	field_tip_limit_millionths: "Gorjeta máxima, sobre o preço do pedido",
	field_tip_ms: "Tempo para dar gorjeta",
	empty_base: "Deixe vazio para a taxa do restaurante.",
	empty_free_from: "Deixe vazio para nunca.",
	empty_pin_from: "Deixe vazio para nunca.",
	group_orders: "Encomendas",
	group_alerts: "Se uma cozinha não responder",
	group_couriers: "Estafetas",
	group_money: "Dinheiro"
};
// src/core/texts/desk-terms/index.ts
var say = sayWith(speak({
	de: {
		...de$4,
		...de$1
	},
	en: {
		...en$4,
		...en$1
	},
	es: {
		...es$4,
		...es$1
	},
	fr: {
		...fr$4,
		...fr$1
	},
	pt: {
		...pt$4,
		...pt$1
	}
}));
// src/desk/city/books.tsx
var about = (text) => {
	if (text === "") return {};
	return text.startsWith("ord_") ? { order_id: text } : { holder: text };
};
var holderOf = (holder) => {
	const page = pageOf(holder.replace("cash:", ""));
	return page ? a("a", {
		href: page,
		children: shortOf(holder)
	}) : say("holder", holder);
};
var Books = () => {
	const typed = useText();
	const wanted = useSignal("");
	const rows = useRows(wanted.value, (cursor) => call("GET /v1/admin/ledger", { query: {
		...about(wanted.value),
		cursor,
		limit: 100
	} }));
	const save = async () => {
		try {
			const query = {
				...about(wanted.value),
				format: "csv"
			};
			const table = await call("GET /v1/admin/ledger", {
				query,
				within_ms: 6e4
			});
			saveFile("books.csv", `${table}`, "text/csv");
		} catch (error) {
			toast({
				text: said(error),
				kind: "bad"
			});
		}
	};
	return a("div", {
		class: "stack",
		children: [a("form", {
			class: "side wrap end",
			onSubmit: (event) => {
				event.preventDefault();
				wanted.value = typed.value.trim();
			},
			children: [a("div", {
				class: "grow",
				children: a(Field, {
					label: t$1("books_of"),
					value: typed,
					hint: t$1("books_hint"),
					autocomplete: "off"
				})
			}), a(Button, {
				onPress: save,
				children: t$1("as_table")
			})]
		}), a(Tabled, {
			label: t$1("books"),
			of: rows,
			keyOf: ({ place }) => place,
			empty: {
				icon: "list",
				title: t$1("no_entries")
			},
			columns: [
				{
					text: t$1("when"),
					show: ({ at }) => `${day(at)}, ${time(at)}`
				},
				{
					text: t$1("what"),
					width: 1.3,
					show: ({ what }) => say("ledger", what)
				},
				{
					text: t$1("order"),
					width: "4.5rem",
					show: ({ order_id: id }) => id && a("a", {
						href: pageOf(id),
						children: shortOf(id)
					})
				},
				{
					text: t$1("postings"),
					width: 3,
					show: ({ postings }) => a("ul", {
						class: "postings",
						children: postings.map(({ holder, kind, amount }) => a("li", {
							class: "side",
							children: [a("span", {
								class: "grow",
								children: [
									holderOf(holder),
									" ",
									a("span", {
										class: "soft",
										children: say("posting", kind)
									})
								]
							}), a("span", {
								class: "number",
								children: money(amount)
							})]
						}, `${holder}${kind}${amount.amount}`))
					})
				}
			]
		})]
	});
};
// src/desk/parts/merge.ts
var isMembers = (value) => typeof value === "object" && value !== null && !Array.isArray(value);
var same = (a, b) => {
	if (a === b || (a ?? null) === (b ?? null)) return true;
	if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((one, at) => same(one, b[at]));
	if (!(isMembers(a) && isMembers(b))) return false;
	return [...new Set([...Object.keys(a), ...Object.keys(b)])].every((name) => same(a[name], b[name]));
};
var idOf = (value) => {
	const id = isMembers(value) ? value.zone_id ?? value.signal ?? value.name : void 0;
	return typeof id === "string" ? `${id}${isMembers(value) ? value.at_least ?? "" : ""}` : void 0;
};
var byId = (list) => {
	if (!Array.isArray(list)) return void 0;
	const named = new Map(list.map((one) => [idOf(one) ?? "", one]));
	return named.size === list.length && !named.has("") ? named : void 0;
};
var merge = (base, ours, theirs) => {
	const changes = [];
	const each = (was, own, is, path) => {
		if (same(was, is)) return own;
		if (isMembers(own) && isMembers(is) && isMembers(was)) {
			const parts = [...new Set([...Object.keys(is), ...Object.keys(own)])].map((name) => [name, each(was[name], own[name], is[name], [...path, name])]);
			return Object.fromEntries(parts.filter(([, value]) => value !== void 0));
		}
		const lists = [
			byId(was),
			byId(own),
			byId(is)
		];
		if (lists[0] && lists[1] && lists[2]) {
			const [before, mine, other] = lists;
			return [...new Set([...mine.keys(), ...other.keys()])].flatMap((id) => {
				const there = other.get(id) ?? before.get(id) ?? mine.get(id);
				const name = typeof there.name === "string" ? there.name : id;
				const one = each(before.get(id), mine.get(id), other.get(id), [...path, name]);
				return one === void 0 ? [] : [one];
			});
		}
		const isOurs = !same(was, own);
		if (!same(own, is)) changes.push({
			path,
			was,
			is,
			isOurs
		});
		return isOurs ? own : is;
	};
	return {
		merged: each(base, ours, theirs, []),
		changes
	};
};
// src/desk/parts/draft.ts
var Draft = class {
	value;
	others = y([]);
	version;
	#base;
	constructor(value, version) {
		this.value = y(value);
		this.#base = y(value);
		this.version = version;
	}
	get base() {
		return this.#base.value;
	}
	get isChanged() {
		return !same(this.#base.value, this.value.value);
	}
	arrive(theirs, version) {
		this.version = version;
		if (same(this.#base.peek(), theirs)) return false;
		const { merged, changes } = merge(this.#base.peek(), this.value.peek(), theirs);
		if (!same(this.#base.peek(), this.value.peek())) this.others.value = [...this.others.peek(), ...changes];
		this.#base.value = theirs;
		this.value.value = merged;
		return changes.length > 0;
	}
	reset() {
		this.value.value = this.#base.peek();
		this.others.value = [];
	}
	set(members) {
		this.value.value = {
			...this.value.peek(),
			...members
		};
	}
};
// src/desk/parts/number-field.tsx
var NumberField = (props) => {
	const { label, unit, value, onChange, empty, hint, disabled } = props;
	const currency = city().value?.currency ?? "EUR";
	const typed = useSignal(typedOf(value, unit, currency));
	const isWrong = useSignal(false);
	y$1(() => {
		if (numberOf(typed.peek(), unit, currency) !== (value ?? void 0)) {
			typed.value = typedOf(value, unit, currency);
			isWrong.value = false;
		}
	}, [value, currency]);
	const read = (text) => {
		const number = numberOf(text, unit, currency);
		const isEmpty = text.trim() === "" && empty !== void 0;
		isWrong.value = number === void 0 && !isEmpty;
		if (!isWrong.value) onChange(number ?? null);
	};
	return a(Field, {
		label: `${label} (${unit === "money" ? currency : SIGNS[unit] ?? t$1("count")})`,
		value: typed,
		onInput: read,
		inputMode: "decimal",
		autocomplete: "off",
		maxLength: 14,
		disabled,
		hint: hint ?? (typed.value.trim() === "" ? empty : void 0),
		problem: isWrong.value ? t$1("no_number") : void 0
	});
};
// src/desk/parts/fields.tsx
var Fields = ({ of, names, onChange, disabled }) => a($, { children: names.map((name) => a(NumberField, {
	label: say("field", name),
	unit: unitOf(name),
	value: of[name],
	empty: isOptional(name) ? say.find("empty", name) ?? t$1("none") : void 0,
	disabled,
	onChange: (value) => onChange({ [name]: value ?? void 0 })
}, name)) });
// src/desk/city/others.tsx
var shown = (value, field = "") => {
	if (value === void 0 || value === null) return "–";
	if (typeof value === "number") {
		const currency = city().value?.currency ?? "EUR";
		const unit = unitOf(field);
		const sign = unit === "money" ? currency : SIGNS[unit] ?? "";
		return `${typedOf(value, unit, currency)} ${sign}`.trim();
	}
	if (typeof value !== "object") return `${value}`;
	const { name } = value;
	return typeof name === "string" ? name : "…";
};
var Others = ({ of }) => of.length === 0 ? null : a("section", {
	class: "others",
	role: "alert",
	children: [a("h2", {
		class: "side",
		children: [
			a(Icon, { name: "alert" }),
			" ",
			t$1("others_changed")
		]
	}), a("ul", { children: of.map(({ path, was, is, isOurs }) => a("li", { children: [
		a("bdi", { children: path.map((name) => say("field", name)).join(" › ") }),
		":",
		" ",
		shown(was, path.at(-1)),
		" → ",
		a("b", { children: shown(is, path.at(-1)) }),
		" ",
		isOurs && a("span", {
			class: "soft",
			children: [
				"(",
				t$1("yours_stays"),
				")"
			]
		})
	] }, path.join())) })]
});
// src/desk/city/coupon.tsx
var LIMITS$1 = [
	"minimum",
	"per_person",
	"total",
	"budget"
];
var NEW = {
	code: "",
	gives: { percent: { millionths: 1e5 } },
	per_person: 1
};
var termsOf = (coupon) => {
	const { coupon_id: _, spent: __, used: ___, version: ____, ...terms } = coupon;
	return terms;
};
var kindOf = ({ gives }) => gives === "free_delivery" ? gives : "fixed" in gives ? "fixed" : "percent";
var FIRST$1 = {
	percent: { percent: { millionths: 1e5 } },
	fixed: { fixed: { amount: 500 } },
	free_delivery: "free_delivery"
};
var CouponDeed = ({ coupon, onDone }) => {
	const { value: draft } = useSignal(new Draft(coupon ? termsOf(coupon) : NEW, coupon?.version ?? 0));
	const change = async (id, body) => {
		const headers = { "If-Match": `"${draft.version}"` };
		try {
			await call("PATCH /v1/admin/coupons/{id}", {
				path: { id },
				body,
				headers
			});
		} catch (error) {
			if (isRefused(error, "version_changed")) {
				const now = await call("GET /v1/admin/coupons/{id}", { path: { id } });
				draft.arrive(termsOf(now), now.version);
			}
			throw error;
		}
	};
	const save = async (key) => {
		const body = draft.value.peek();
		if (coupon) await change(coupon.coupon_id, body);
		else await call("POST /v1/admin/coupons", {
			body,
			key
		});
		await onDone();
	};
	return a(Deed, {
		title: coupon ? coupon.code : t$1("add_coupon"),
		act: coupon ? t$1("change") : t$1("add_coupon"),
		done: t$1("coupon_saved"),
		waits: draft.value.value.code.length < 3,
		onDo: save,
		children: [
			a(Others, { of: draft.others.value }),
			a(Named, { draft }),
			a(Fields, {
				of: draft.value.value,
				names: LIMITS$1,
				onChange: (members) => draft.set(members)
			}),
			a(Bounds, {
				draft,
				isOld: coupon !== void 0
			})
		]
	});
};
var Named = ({ draft }) => {
	const terms = draft.value.value;
	const code = useText();
	const from = useText();
	const until = useText();
	y$1(() => {
		code.value = terms.code;
		from.value = dayOf(terms.from);
		until.value = lastDayOf(terms.until);
	}, [draft.others.value]);
	const read = () => draft.set({
		code: code.value.trim(),
		from: beginningOf(from.value),
		until: endOf(until.value)
	});
	return a($, { children: [
		a(Field, {
			label: t$1("code"),
			value: code,
			hint: t$1("code_hint"),
			maxLength: 40,
			onInput: read
		}),
		a(OneOf, {
			chips: true,
			label: t$1("gives"),
			value: kindOf(terms),
			options: [
				"percent",
				"fixed",
				"free_delivery"
			].map((value) => ({
				value,
				text: say("gives", value)
			})),
			onChange: (kind) => draft.set({ gives: FIRST$1[kind] })
		}),
		a(Worth, {
			terms,
			onChange: (gives) => draft.set({ gives })
		}),
		a(Until, {
			value: from,
			label: t$1("from_day"),
			hint: t$1("at_once"),
			onInput: read
		}),
		a(Until, {
			value: until,
			onInput: read
		})
	] });
};
var Bounds = ({ draft, isOld }) => {
	const { first_order: isFirst, payer, disabled: isOff } = draft.value.value;
	return a($, { children: [
		a(Switch, {
			label: t$1("first_order"),
			on: isFirst ?? false,
			onChange: (first_order) => draft.set({ first_order })
		}),
		a(Switch, {
			label: t$1("public_coupon"),
			on: draft.value.value.public ?? false,
			onChange: (on) => draft.set({ public: on })
		}),
		a(OneOf, {
			chips: true,
			label: t$1("payer"),
			value: payer ?? "platform",
			options: ["platform", "restaurant"].map((value) => ({
				value,
				text: say("fault", value)
			})),
			onChange: (who) => draft.set({ payer: who })
		}),
		isOld && a(Switch, {
			label: t$1("switched_off"),
			on: isOff ?? false,
			onChange: (disabled) => draft.set({ disabled })
		})
	] });
};
var Worth = ({ terms: { gives }, onChange }) => {
	if (gives === "free_delivery") return null;
	if ("fixed" in gives) return a(Fields, {
		of: gives.fixed,
		names: ["amount"],
		onChange: ({ amount = 0 }) => onChange({ fixed: { amount } })
	});
	return a(Fields, {
		of: gives.percent,
		names: ["millionths", "up_to"],
		onChange: (members) => onChange({ percent: {
			...gives.percent,
			...members
		} })
	});
};
// src/desk/city/coupons.tsx
var amount = (value) => money({
	amount: value,
	currency: city().value?.currency ?? "EUR"
});
var givesOf = ({ gives }) => {
	if (gives === "free_delivery") return t$1("free_delivery");
	if ("fixed" in gives) return amount(gives.fixed.amount);
	const { millionths, up_to: most } = gives.percent;
	const share = percent(millionths / 1e6);
	return most ? t$1("up_to", {
		share,
		amount: amount(most)
	}) : share;
};
var stateOf$1 = ({ disabled, until, from }) => {
	const now = Date.now();
	if (disabled) return a(Badge, { children: t$1("is_off") });
	if (until && Date.parse(until) < now) return a(Badge, { children: t$1("is_over") });
	if (from && Date.parse(from) > now) return a(Badge, {
		kind: "warm",
		children: date(from)
	});
	return a(Badge, {
		kind: "good",
		children: t$1("is_good")
	});
};
var Coupons = () => {
	const rows = useRows("coupons", (cursor) => call("GET /v1/admin/coupons", { query: {
		cursor,
		limit: 100
	} }));
	const again = () => rows.again();
	useTold({ types: ["coupon.put"] }, again);
	const columns = [
		{
			text: t$1("code"),
			show: ({ code }) => a("b", { children: code })
		},
		{
			text: t$1("gives"),
			width: 1.5,
			show: givesOf
		},
		{
			text: t$1("state"),
			show: stateOf$1
		},
		{
			text: t$1("used"),
			number: true,
			show: ({ used, total }) => total ? `${count(used)} / ${count(total)}` : count(used)
		},
		{
			text: t$1("cost"),
			number: true,
			show: ({ spent }) => money(spent)
		}
	];
	if (may("operator")) columns.push({
		text: t$1("change"),
		acts: true,
		show: (coupon) => a(Button, {
			label: `${t$1("change")}: ${coupon.code}`,
			onPress: () => openOver(a(CouponDeed, {
				coupon,
				onDone: again
			})),
			children: t$1("change")
		})
	});
	const add = may("operator") && a(Button, {
		icon: "add",
		onPress: () => openOver(a(CouponDeed, { onDone: again })),
		children: t$1("add_coupon")
	});
	return a("div", {
		class: "stack",
		children: [add && a("div", { children: add }), a(Tabled, {
			label: t$1("coupons"),
			of: rows,
			columns,
			keyOf: ({ coupon_id }) => coupon_id,
			empty: {
				icon: "receipt",
				title: t$1("no_coupons")
			}
		})]
	});
};
// src/desk/city/terms.tsx
var contentOf = ({ now, next }) => {
	const { effective_from: _, ...content } = next ?? now;
	return content;
};
var Terms = ({ read, put, children }) => {
	const section = useSignal(void 0);
	const problem = useSignal(void 0);
	const draft = useSignal(void 0);
	const load = async () => {
		try {
			const found = await read();
			section.value = found;
			if (draft.value) draft.value.arrive(contentOf(found), found.version);
			else draft.value = new Draft(contentOf(found), found.version);
			problem.value = void 0;
		} catch (error) {
			problem.value = said(error);
		}
	};
	y$1(() => void load(), []);
	useTold({ types: ["city.terms_changed"] }, load);
	if (!(draft.value && section.value)) {
		if (!problem.value) return a(Skeleton, {
			plain: true,
			rows: 6
		});
		const retry = a(Button, {
			onPress: load,
			children: shared("try_again")
		});
		return a(Empty, {
			icon: "alert",
			title: problem.value,
			action: retry
		});
	}
	const isFixed = !may("operator");
	const from = section.value.next?.effective_from;
	return a("div", {
		class: "terms",
		children: [
			from && a("p", {
				class: "note",
				children: t$1("planned_from", {
					date: date(from),
					time: time(from)
				})
			}),
			isFixed && a("p", {
				class: "note",
				children: t$1("only_operators")
			}),
			a(Others, { of: draft.value.others.value }),
			children(draft.value, isFixed),
			!isFixed && a(Foot, {
				draft: draft.value,
				put,
				onOld: load,
				planned: from
			})
		]
	});
};
var ask = async ({ draft, put, onOld }, from, dry_run) => {
	const headers = { "If-Match": `"${draft.version}"` };
	const body = {
		...draft.value.peek(),
		effective_from: from
	};
	try {
		return await put({
			body,
			headers,
			query: { dry_run }
		});
	} catch (error) {
		if (isRefused(error, "version_changed")) await onOld();
		throw error;
	}
};
var Foot = (props) => {
	const { draft } = props;
	const tried = useSignal(void 0);
	A(() => {
		tried.value = void 0;
	}, [draft.value.value]);
	if (!draft.isChanged) return null;
	const test = async () => {
		try {
			tried.value = (await ask(props, void 0, true)).dry_run ?? void 0;
		} catch (error) {
			tried.value = said(error);
		}
	};
	const { value } = tried;
	return a("footer", {
		class: "foot side wrap",
		children: [
			a("div", {
				class: "grow",
				role: "status",
				children: typeof value === "string" ? a("p", {
					class: "problem",
					children: value
				}) : value ? a(Effect, { of: value }) : a("p", { children: t$1("not_saved") })
			}),
			a(Button, {
				kind: "quiet",
				onPress: () => draft.reset(),
				children: t$1("take_back")
			}),
			a(Button, {
				onPress: test,
				children: t$1("try_out")
			}),
			a(Button, {
				kind: "main",
				onPress: () => openOver(a(PutDeed, { ...props })),
				children: t$1("put_in_force")
			})
		]
	});
};
var Effect = ({ of }) => a("p", { children: [
	t$1("would_have", {
		count: of.orders,
		dearer: count(of.dearer),
		cheaper: count(of.cheaper)
	}),
	" ",
	of.not_deliverable > 0 && a("b", { children: [t$1("would_not_deliver", { count: of.not_deliverable }), " "] }),
	t$1("totals", {
		before: money(of.before),
		after: money(of.after)
	})
] });
var PutDeed = (props) => {
	const from = useText(dayOf(props.planned));
	const effect = useSignal(void 0);
	y$1(() => {
		ask(props, void 0, true).then(({ dry_run }) => {
			effect.value = dry_run ?? void 0;
		}, () => void 0);
	}, []);
	const save = async () => {
		await ask(props, beginningOf(from.value));
		props.draft.others.value = [];
		await props.onOld();
	};
	return a(Deed, {
		title: t$1("put_in_force"),
		what: effect.value ? a(Effect, { of: effect.value }) : t$1("put_what"),
		act: t$1("put_in_force"),
		done: t$1("in_force"),
		onDo: save,
		children: a(Until, {
			value: from,
			label: t$1("from_day"),
			hint: t$1("at_once")
		})
	});
};
// src/desk/city/week.tsx
var DAYS = [
	"monday",
	"tuesday",
	"wednesday",
	"thursday",
	"friday",
	"saturday",
	"sunday"
];
var FIRST = Date.UTC(2024, 0, 1, 12);
var RANGE = /^([01]?\d|2[0-3]):[0-5]\d-([01]?\d|2[0-4]):[0-5]\d$/;
var Week = ({ value, onChange }) => a("div", {
	class: "weekdays",
	children: DAYS.map((day, at) => a(Day, {
		name: new Intl.DateTimeFormat(language.value, {
			weekday: "short",
			timeZone: "UTC"
		}).format(FIRST + at * 864e5),
		ranges: value[day] ?? [],
		onChange: (ranges) => onChange({
			...value,
			[day]: ranges.length > 0 ? ranges : void 0
		})
	}, day))
});
var rangesIn = (text) => text.replace(/\s*[–-]\s*/g, "-").split(/[,;\s]+/).filter(Boolean);
var Day = ({ name, ranges, onChange }) => {
	const typed = useSignal(ranges.join(", "));
	const isWrong = useSignal(false);
	const there = ranges.join();
	y$1(() => {
		if (rangesIn(typed.peek()).join() !== there) typed.value = there.replaceAll(",", ", ");
	}, [there]);
	return a(Field, {
		label: name,
		value: typed,
		placeholder: "18:00-22:00",
		autocomplete: "off",
		problem: isWrong.value ? t$1("no_hours") : void 0,
		onInput: (text) => {
			const found = rangesIn(text);
			isWrong.value = !found.every((range) => RANGE.test(range));
			if (!isWrong.value) onChange(found);
		}
	});
};
// src/desk/city/fees.tsx
var WAY = [
	"base",
	"included_m",
	"per_100m",
	"free_from"
];
var FeesPage = () => a(Terms, {
	read: () => call("GET /v1/admin/fees"),
	put: async (asked) => (await answer("PUT /v1/admin/fees", asked)).value,
	children: (draft, isFixed) => {
		const { delivery = {}, peaks = [], ...fees } = draft.value.value;
		const setPeak = (at, peak) => draft.set({ peaks: peaks.flatMap((one, place) => place === at ? peak ?? [] : one) });
		return a("div", {
			class: "card fields",
			children: [
				a("h3", { children: t$1("way_fee") }),
				a(Fields, {
					of: delivery,
					names: WAY,
					disabled: isFixed,
					onChange: (members) => draft.set({ delivery: {
						...delivery,
						...members
					} })
				}),
				a("h3", { children: t$1("platform_fee") }),
				a(Fields, {
					of: fees,
					names: [
						"service",
						"service_millionths",
						"service_at_most",
						"small_below",
						"small_fee",
						"bag"
					],
					disabled: isFixed,
					onChange: (members) => draft.set(members)
				}),
				a("h3", { children: t$1("peaks") }),
				peaks.map((peak, at) => a("fieldset", {
					class: "all peak",
					disabled: isFixed,
					children: [
						a("legend", {
							class: "heard",
							children: t$1("peaks")
						}),
						a(NumberField, {
							label: t$1("surcharge"),
							unit: "factor",
							value: peak.factor_millionths,
							onChange: (factor_millionths) => setPeak(at, {
								...peak,
								factor_millionths: factor_millionths ?? 1e6
							})
						}),
						a(Week, {
							value: peak.hours,
							onChange: (hours) => setPeak(at, {
								...peak,
								hours
							})
						}),
						!isFixed && a(Button, {
							kind: "quiet",
							onPress: () => setPeak(at),
							children: t$1("remove")
						})
					]
				}, `${at}of${peaks.length}`)),
				!isFixed && a(Button, {
					icon: "add",
					onPress: () => draft.set({ peaks: [...peaks, {
						hours: {},
						factor_millionths: 125e4
					}] }),
					children: t$1("add_peak")
				})
			]
		});
	}
});
// src/desk/city/holidays.tsx
var HolidaysPage = () => a(Terms, {
	read: () => call("GET /v1/admin/holidays"),
	put: async (asked) => (await answer("PUT /v1/admin/holidays", asked)).value,
	children: (draft, isFixed) => {
		const { holidays } = draft.value.value;
		const put = (days) => draft.set({ holidays: [...new Set(days)].sort((a, b) => a.localeCompare(b)) });
		return a($, { children: [!isFixed && a(Add, { onAdd: (day) => put([...holidays, day]) }), holidays.length === 0 ? a("p", {
			class: "soft",
			children: t$1("no_holidays")
		}) : a(Rows, { children: holidays.map((day) => a(Row, {
			title: date(beginningOf(day) ?? day),
			end: !isFixed && a(Button, {
				kind: "quiet",
				label: `${t$1("remove")}: ${day}`,
				onPress: () => put(holidays.filter((one) => one !== day)),
				children: t$1("remove")
			})
		}, day)) })] });
	}
});
var Add = ({ onAdd }) => {
	const day = useText();
	const add = () => {
		if (day.value) onAdd(day.value);
		day.value = "";
	};
	return a("div", {
		class: "side end",
		children: [a(Field, {
			label: t$1("day"),
			type: "date",
			value: day
		}), a(Button, {
			icon: "add",
			onPress: add,
			disabled: !day.value,
			children: t$1("add")
		})]
	});
};
// src/desk/city/payable.ts
var CASH = "cash:";
var payables = (rows) => {
	const amounts = new Map(rows.map(({ holder, amount }) => [holder, amount.amount]));
	const found = new Map();
	for (const { holder, amount } of rows) {
		const payee = holder.replace(CASH, "");
		if (!/^(res|cou)_/.test(payee) || found.has(payee)) continue;
		const { currency } = amount;
		const earned = -(amounts.get(payee) ?? 0);
		const cash = amounts.get(CASH + payee) ?? 0;
		if (earned === cash) continue;
		found.set(payee, {
			payee,
			earned: {
				amount: earned,
				currency
			},
			cash: {
				amount: cash,
				currency
			},
			left: {
				amount: earned - cash,
				currency
			}
		});
	}
	return found;
};
// src/desk/city/money.tsx
var readBalances = async () => {
	const data = [];
	for (let cursor;;) {
		const page = await call("GET /v1/admin/balances", { query: {
			cursor,
			limit: 100
		} });
		data.push(...page.data);
		if (!page.next_cursor) return { data };
		cursor = page.next_cursor;
	}
};
var OWN = [
	"platform",
	"gateway",
	"till",
	"bank",
	"tax",
	"disputed"
];
var MoneyPage = () => {
	const balances = useRows("balances", readBalances);
	const paid = useRows("payouts", (cursor) => call("GET /v1/admin/payouts", { query: {
		cursor,
		limit: 100
	} }));
	useRestaurants();
	const again = () => Promise.all([balances.again(), paid.again()]);
	useTold({ types: ["payout."] }, again);
	const all = balances.all ?? [];
	return a("div", {
		class: "stack apart",
		children: [
			a("section", {
				class: "card",
				children: a(Facts, { of: all.filter(({ holder }) => OWN.includes(holder)).map(({ holder, amount }) => [say("holder", holder), money(amount)]) })
			}),
			a("h2", { children: t$1("to_pay") }),
			a(ToPay, {
				balances,
				onDone: again
			}),
			a("h2", { children: t$1("payouts") }),
			a(Tabled, {
				label: t$1("payouts"),
				of: paid,
				keyOf: ({ payout_id }) => payout_id,
				empty: {
					icon: "card",
					title: t$1("no_payouts")
				},
				columns: [
					{
						text: t$1("recipient"),
						width: 2,
						show: ({ payee }) => a("bdi", { children: nameOf(payee) })
					},
					{
						text: t$1("when"),
						show: ({ made_at: at }) => date(at)
					},
					{
						text: t$1("reason"),
						width: 2,
						show: ({ reason }) => a("bdi", { children: reason })
					},
					{
						text: t$1("amount"),
						number: true,
						show: ({ amount }) => money(amount)
					}
				]
			})
		]
	});
};
var ToPay = ({ balances, onDone }) => {
	const columns = [
		{
			text: t$1("recipient"),
			width: 2,
			show: ({ holder }) => a("bdi", { children: nameOf(holder) })
		},
		{
			text: t$1("entries"),
			number: true,
			show: ({ entries }) => count(entries)
		},
		{
			text: t$1("earned"),
			number: true,
			show: (row) => money(found(row).earned)
		},
		{
			text: t$1("cash_kept"),
			number: true,
			show: (row) => money(found(row).cash)
		},
		{
			text: t$1("to_pay"),
			number: true,
			show: (row) => a("b", { children: money(found(row).left) })
		},
		{
			text: t$1("pay"),
			acts: true,
			show: (row) => {
				const own = {
					restaurant_id: row.holder,
					courier_id: row.holder
				};
				const open = () => openOver(a(PayDeed, {
					of: found(row),
					onDone
				}));
				return mayJudge("operator", own) && a(Button, {
					label: `${t$1("pay")}: ${nameOf(row.holder)}`,
					onPress: open,
					children: t$1("pay")
				});
			}
		}
	];
	const open = payables(balances.all ?? []);
	const found = ({ holder }) => open.get(holder);
	return a(Tabled, {
		label: t$1("to_pay"),
		of: balances,
		columns,
		keyOf: ({ holder }) => holder,
		href: ({ holder }) => pageOf(holder) ?? pages.to("part", { part: "books" }),
		where: ({ holder }) => open.has(holder),
		empty: {
			icon: "check",
			title: t$1("nothing_to_pay")
		}
	});
};
var PayDeed = ({ of, onDone }) => {
	const reason = useText();
	const pay = async (key) => {
		const body = {
			payee: of.payee,
			amount: of.left.amount,
			reason: reason.value
		};
		await call("POST /v1/admin/payouts", {
			body,
			key
		});
		await onDone();
	};
	const amount = money(of.left);
	return a(Deed, {
		title: nameOf(of.payee),
		what: of.left.amount < 0 ? t$1("pay_in_what", { amount }) : t$1("pay_what", { amount }),
		act: t$1("book"),
		done: t$1("booked"),
		onDo: pay,
		children: a(Reason, {
			value: reason,
			hint: t$1("on_statement")
		})
	});
};
// src/desk/city/nodes.tsx
var LOOK_MS$2 = 5e3;
var settled = (promise) => promise.catch(() => void 0);
var look = async () => {
	const first = await call("GET /v1/admin/cluster");
	const level = await call("GET /v1/admin/cluster/level");
	const ask = (node) => settled(call("GET /v1/admin/cluster", {
		query: { node },
		within_ms: 3e3
	}));
	const statuses = await Promise.all(first.members.map(({ id }) => id === first.node_id ? first : ask(id)));
	const urls = [...new Set([location.origin, ...city().value?.nodes ?? []])];
	const healths = await Promise.all(urls.map(healthOf));
	const leader = statuses.find((status) => status?.role === "leader");
	return {
		nodes: first.members.map((member, at) => {
			const own = statuses[at];
			const unseen = member.id === first.leader_id ? "leader" : member.voter ? "follower" : "learner";
			return {
				id: member.id,
				address: member.http_addr,
				role: own?.role ?? unseen,
				lag: leader?.members.find(({ id }) => id === member.id)?.lag,
				own,
				health: healths.find((health) => health?.node_id === member.id),
				level: level.members.find(({ id }) => id === member.id)
			};
		}),
		level
	};
};
var Nodes = () => {
	const seen = useSignal(void 0);
	const problem = useSignal(void 0);
	const load = async () => {
		try {
			seen.value = await look();
			problem.value = void 0;
		} catch (error) {
			problem.value = said(error);
		}
	};
	y$1(() => void load(), []);
	useNow(LOOK_MS$2, load);
	if (!seen.value) return problem.value ? a(Empty, {
		icon: "alert",
		title: problem.value
	}) : a(Skeleton, {});
	return a($, { children: [problem.value && a("p", {
		class: "problem",
		children: problem.value
	}), a(NodesView, {
		of: seen.value,
		onDone: load
	})] });
};
var NodesView = ({ of, onDone }) => {
	const { nodes, level } = of;
	return a("div", {
		class: "stack apart",
		children: [a("section", {
			class: "card side wrap",
			children: [a("div", {
				class: "grow",
				children: [a("h2", { children: t$1("level", { level: `${level.level}` }) }), a("p", {
					class: "soft",
					children: [level.held && `${t$1("held")} `, level.rises_at ? t$1("rises_at", {
						date: date(level.rises_at),
						time: time(level.rises_at)
					}) : level.waits_for && t$1("waits_for", { what: level.waits_for })]
				})]
			}), may("operator") && a($, { children: [a(Button, {
				onPress: () => openOver(a(HoldDeed, {
					hold: !level.held,
					onDone
				})),
				children: t$1(level.held ? "release" : "hold")
			}), a(Button, {
				onPress: () => openOver(a(LeadDeed, {
					nodes,
					onDone
				})),
				children: t$1("transfer")
			})] })]
		}), a("ul", {
			class: "columns",
			children: nodes.map((node) => a("li", { children: a(Node, { of: node }) }, node.id))
		})]
	});
};
var stateOf = ({ own, health, level }) => {
	if (!own && !health && !level?.answers) return a(Badge, {
		kind: "bad",
		children: t$1("no_answer")
	});
	if (health && !health.ready) return a(Badge, {
		kind: "bad",
		children: t$1("not_ready")
	});
	if (health?.warnings?.length) return a(Badge, {
		kind: "warm",
		children: t$1("ready_but")
	});
	return a(Badge, {
		kind: "good",
		children: t$1("ready")
	});
};
var Node = ({ of }) => {
	const { id, address, role, lag, own, health, level } = of;
	const complaints = [...health?.missing ?? [], ...health?.warnings ?? []];
	return a("article", {
		class: "card stack",
		children: [
			a("header", {
				class: "side",
				children: [
					a("h3", {
						class: "grow",
						children: t$1("node", { id: `${id}` })
					}),
					a(Badge, {
						kind: role === "leader" ? "good" : "plain",
						children: say("node", role)
					}),
					stateOf(of)
				]
			}),
			complaints.length > 0 && a("ul", {
				class: "note",
				children: complaints.map((text) => a("li", { children: text }, text))
			}),
			a(Facts, { of: [
				[t$1("address"), address],
				[t$1("release_name"), level?.release],
				[t$1("supports"), level?.supported_level],
				[t$1("lag"), lag != null && count(lag)],
				[t$1("applied"), own && count(own.applied)],
				[t$1("index_at"), own && count(own.derived)],
				[t$1("test_only"), health?.test_only?.join("; ") || void 0]
			] })
		]
	});
};
var HoldDeed = ({ hold, onDone }) => a(Deed, {
	title: t$1(hold ? "hold" : "release"),
	what: t$1(hold ? "hold_what" : "release_what"),
	act: t$1(hold ? "hold" : "release"),
	done: t$1("decided"),
	onDo: async () => {
		await call("PUT /v1/admin/cluster/level/hold", { body: { hold } });
		await onDone();
	}
});
var LeadDeed = ({ nodes, onDone }) => {
	const next = nodes.filter(({ role, own }) => role === "follower" && own).toSorted((a, b) => (a.lag ?? 0) - (b.lag ?? 0))[0];
	return a(Deed, {
		title: t$1("transfer"),
		what: next ? t$1("transfer_what", { id: `${next.id}` }) : t$1("transfer_none"),
		act: t$1("transfer"),
		done: t$1("decided"),
		waits: !next,
		onDo: async () => {
			await call("POST /v1/admin/cluster/transfer", { body: { to: next?.id } });
			await onDone();
		}
	});
};
// src/desk/city/policy.tsx
var NAMES$1 = [
	"late_cancel_ms",
	"no_courier_cancel_ms",
	"commission_back_millionths",
	"courier_loss_millionths",
	"tip_limit_millionths"
];
var PolicyPage = () => a(Terms, {
	read: () => call("GET /v1/admin/policy"),
	put: async (asked) => (await answer("PUT /v1/admin/policy", asked)).value,
	children: (draft, isFixed) => a("div", {
		class: "card fields",
		children: a(Fields, {
			of: draft.value.value,
			names: NAMES$1,
			disabled: isFixed,
			onChange: (members) => draft.set(members)
		})
	})
});
// src/desk/city/rules.tsx
var LIMITS = [
	"review_from",
	"deny_from",
	"review_s"
];
var Rules = () => {
	const draft = useSignal(void 0);
	const problem = useSignal(void 0);
	const load = async () => {
		try {
			const { set, version } = await call("GET /v1/admin/fraud/rules");
			if (draft.value) draft.value.arrive(set, version);
			else draft.value = new Draft(set, version);
		} catch (error) {
			problem.value = said(error);
		}
	};
	y$1(() => void load(), []);
	useTold({ types: ["fraud.rules_changed"] }, load);
	if (!draft.value) return problem.value ? a("p", {
		class: "problem",
		children: problem.value
	}) : a(Skeleton, {});
	return a(RulesView, {
		draft: draft.value,
		onOld: load
	});
};
var RulesView = ({ draft, onOld }) => {
	const { value: set } = draft.value;
	const isFixed = !may("operator");
	return a("div", {
		class: "terms",
		children: [
			a(Others, { of: draft.others.value }),
			a("section", {
				class: "card fields",
				children: [
					a(OneOf, {
						label: t$1("mode"),
						value: set.mode,
						options: ["shadow", "enforce"].map((value) => ({
							value,
							text: say("mode", value),
							detail: say("mode_more", value),
							disabled: isFixed
						})),
						onChange: (mode) => draft.set({ mode })
					}),
					a(OneOf, {
						label: t$1("unreviewed"),
						value: set.unreviewed,
						options: ["cancel", "release"].map((value) => ({
							value,
							text: say("unreviewed", value),
							disabled: isFixed
						})),
						onChange: (unreviewed) => draft.set({ unreviewed })
					}),
					a(Fields, {
						of: set,
						names: LIMITS,
						disabled: isFixed,
						onChange: (members) => draft.set(members)
					})
				]
			}),
			a(RuleTable, {
				rules: set.rules,
				isFixed,
				onChange: (rules) => draft.set({ rules })
			}),
			draft.isChanged && a("footer", {
				class: "foot side wrap",
				children: [
					a("p", {
						class: "grow",
						children: t$1("not_saved")
					}),
					a(Button, {
						kind: "quiet",
						onPress: () => draft.reset(),
						children: t$1("take_back")
					}),
					a(Button, {
						kind: "main",
						onPress: () => openOver(a(RulesDeed, {
							draft,
							onOld
						})),
						children: t$1("put_in_force")
					})
				]
			})
		]
	});
};
var RuleTable = ({ rules, isFixed, onChange }) => {
	const change = (rule, members) => onChange(rules.map((one) => one === rule ? {
		...one,
		...members
	} : one));
	const { currency } = inCurrency(0);
	const isAmount = (rule) => rule.signal === "new_account_total";
	return a(Table, {
		label: t$1("rules"),
		rows: rules.map((rule, at) => ({
			rule,
			at
		})),
		keyOf: ({ at }) => `${at}`,
		columns: [
			{
				text: t$1("rule"),
				width: 3,
				show: ({ rule }) => say("signal", rule.signal) + (isAmount(rule) ? ` (${currency})` : "")
			},
			{
				text: t$1("from_number"),
				width: "9rem",
				show: ({ rule }) => a(Cell, {
					label: t$1("from_number"),
					value: rule.at_least,
					scale: isAmount(rule) ? 10 ** decimalsOf(currency) : 1,
					disabled: isFixed,
					onChange: (at_least) => change(rule, { at_least })
				})
			},
			{
				text: t$1("worth"),
				width: "7rem",
				show: ({ rule }) => a(Cell, {
					label: t$1("worth"),
					value: rule.points,
					disabled: isFixed,
					onChange: (points) => change(rule, { points })
				})
			}
		]
	});
};
var Cell = ({ label, value, scale = 1, disabled, onChange }) => a("input", {
	class: "cell number",
	type: "number",
	min: 0,
	"aria-label": label,
	value: value / scale,
	step: 1 / scale,
	disabled,
	onChange: ({ currentTarget }) => {
		if (currentTarget.validity.valid) onChange(Math.round(currentTarget.valueAsNumber * scale) || 0);
	}
});
var RulesDeed = ({ draft, onOld }) => {
	const reason = useText();
	const effect = useSignal(t$1("put_what"));
	const ask = async (dry_run) => {
		const headers = { "If-Match": `"${draft.version}"` };
		const query = {
			dry_run,
			reason: reason.value || void 0
		};
		const body = draft.value.peek();
		try {
			return await call("PUT /v1/admin/fraud/rules", {
				headers,
				query,
				body
			});
		} catch (error) {
			if (isRefused(error, "version_changed")) await onOld();
			throw error;
		}
	};
	y$1(() => {
		ask(true).then(({ dry_run: tried }) => {
			if (!tried) return;
			const { orders, now, then } = tried;
			effect.value = t$1("rules_would", {
				count: orders,
				review: count(now.review),
				deny: count(now.deny),
				reviewed: count(then.review),
				denied: count(then.deny)
			});
		}, (error) => {
			effect.value = said(error);
		});
	}, []);
	return a(Deed, {
		title: t$1("put_in_force"),
		what: effect.value,
		act: t$1("put_in_force"),
		done: t$1("in_force"),
		waits: !reason.value.trim(),
		onDo: async () => {
			await ask(false);
			draft.others.value = [];
			await onOld();
		},
		children: a(Reason, { value: reason })
	});
};
// src/desk/city/settings.tsx
var GROUPS = {
	orders: [
		"quote_ms",
		"pay_by_ms",
		"accept_ms",
		"substitution_ms",
		"no_courier_ms",
		"pin_from"
	],
	alerts: [
		"alert_push_ms",
		"alert_sms_ms",
		"alert_call_ms",
		"alert_operators_ms"
	],
	couriers: [
		"offer_ms",
		"courier_base",
		"courier_per_km",
		"callout_fee"
	],
	money: [
		"commission_millionths",
		"claim_answer_ms",
		"claim_limit",
		"tip_ms"
	]
};
var SettingsPage = () => a(Terms, {
	read: () => call("GET /v1/admin/settings"),
	put: async (asked) => (await answer("PUT /v1/admin/settings", asked)).value,
	children: (draft, isFixed) => a("div", {
		class: "card fields",
		children: Object.entries(GROUPS).map(([name, names]) => [a("h3", { children: say("group", name) }, name), a(Fields, {
			of: draft.value.value,
			names,
			disabled: isFixed,
			onChange: (members) => draft.set(members)
		}, `${name}s`)])
	})
});
// src/desk/city/taxes.tsx
var STANDARD = "standard";
var TaxesPage = () => a(Terms, {
	read: () => call("GET /v1/admin/taxes"),
	put: async (asked) => (await answer("PUT /v1/admin/taxes", asked)).value,
	children: (draft, isFixed) => {
		const { included, classes, fees_class: ofFees = STANDARD } = draft.value.value;
		const names = Object.keys(classes);
		const remove = (name) => {
			const { [name]: _, ...rest } = classes;
			draft.set({
				classes: rest,
				fees_class: ofFees === name ? STANDARD : ofFees
			});
		};
		return a("div", {
			class: "card fields",
			children: [
				a("div", {
					class: "all",
					children: a(Switch, {
						label: t$1("tax_included"),
						detail: t$1("tax_included_more"),
						on: included,
						disabled: isFixed,
						onChange: (on) => draft.set({ included: on })
					})
				}),
				names.map((name) => a("div", {
					class: "side end",
					children: [a("div", {
						class: "grow",
						children: a(NumberField, {
							label: name,
							unit: "percent",
							value: classes[name],
							disabled: isFixed,
							onChange: (rate) => draft.set({ classes: {
								...classes,
								[name]: rate ?? 0
							} })
						})
					}), !isFixed && name !== STANDARD && a(Button, {
						icon: "close",
						label: `${t$1("remove")}: ${name}`,
						onPress: () => remove(name)
					})]
				}, name)),
				!isFixed && a(AddClass, { onAdd: (name) => draft.set({ classes: {
					...classes,
					[name]: 0
				} }) }),
				a("div", {
					class: "all",
					children: a(OneOf, {
						chips: true,
						label: t$1("fees_class"),
						value: ofFees,
						options: names.map((name) => ({
							value: name,
							text: name,
							disabled: isFixed
						})),
						onChange: (name) => draft.set({ fees_class: name })
					})
				})
			]
		});
	}
});
var AddClass = ({ onAdd }) => {
	const name = useText();
	const add = () => {
		if (name.value.trim()) onAdd(name.value.trim());
		name.value = "";
	};
	return a("div", {
		class: "side end",
		children: [a("div", {
			class: "grow",
			children: a(Field, {
				label: t$1("new_class"),
				value: name,
				maxLength: 40,
				autocomplete: "off"
			})
		}), a(Button, {
			icon: "add",
			label: t$1("add"),
			onPress: add
		})]
	});
};
// src/desk/city/corners.ts
var withCorner = (corners, added) => {
	const detours = corners.map((a, at) => {
		const b = corners[(at + 1) % corners.length] ?? a;
		return metresBetween(a, added) + metresBetween(added, b) - metresBetween(a, b);
	});
	const at = detours.indexOf(Math.min(...detours)) + 1;
	return [
		...corners.slice(0, at),
		rounded(added),
		...corners.slice(at)
	];
};
var withMiddle = (corners) => {
	const sides = corners.map((a, at) => metresBetween(a, corners[(at + 1) % corners.length] ?? a));
	const at = sides.indexOf(Math.max(...sides));
	const [a, b] = [corners[at], corners[(at + 1) % corners.length]];
	if (!(a && b)) return corners;
	const [from, to] = [spotOf(a), spotOf(b)];
	const middle = placeOf([(from[0] + to[0]) / 2, (from[1] + to[1]) / 2]);
	return [
		...corners.slice(0, at + 1),
		rounded(middle),
		...corners.slice(at + 1)
	];
};
var square = ({ lat, lng }) => {
	const [high, wide] = [.005, .005 / Math.cos(lat * Math.PI / 180)];
	return [
		{
			lat: lat + high,
			lng: lng - wide
		},
		{
			lat: lat + high,
			lng: lng + wide
		},
		{
			lat: lat - high,
			lng: lng + wide
		},
		{
			lat: lat - high,
			lng: lng - wide
		}
	].map(rounded);
};
var rounded = ({ lat, lng }) => ({
	lat: Number(lat.toFixed(7)),
	lng: Number(lng.toFixed(7))
});
// src/desk/city/zones.tsx
var LEAST = 3;
var ZonesPage = () => {
	const chosen = useSignal(0);
	return a(Terms, {
		read: () => call("GET /v1/admin/zones"),
		put: async (asked) => (await answer("PUT /v1/admin/zones", asked)).value,
		children: (draft, isFixed) => a(Editor, {
			draft,
			chosen,
			isFixed
		})
	});
};
var Editor = ({ draft, chosen, isFixed }) => {
	const { zones } = draft.value.value;
	const at = Math.min(chosen.value, zones.length - 1);
	const zone = zones[at];
	const put = (changed) => draft.set({ zones: zones.flatMap((one, place) => place === at ? changed ?? [] : one) });
	const add = () => {
		const area = square(centreOf(zones));
		draft.set({ zones: [...zones, {
			name: t$1("new_zone"),
			area,
			fee: {}
		}] });
		chosen.value = zones.length;
	};
	return a("div", {
		class: "zones",
		children: [a(ZoneMap, {
			zones,
			at,
			isFixed,
			chosen,
			onChange: put
		}), a("div", {
			class: "stack",
			children: [
				a("ol", {
					class: "rows card",
					children: zones.map(({ name, zone_id }, place) => a("li", { children: a("button", {
						type: "button",
						class: "row",
						"aria-pressed": place === at,
						onClick: () => {
							chosen.value = place;
						},
						children: a("bdi", {
							class: "grow",
							children: name
						})
					}) }, zone_id ?? place))
				}),
				zones.length === 0 && a("p", {
					class: "soft",
					children: t$1("no_zones")
				}),
				!isFixed && a(Button, {
					icon: "add",
					onPress: add,
					children: t$1("add_zone")
				}),
				zone && a("section", {
					class: "card stack",
					children: [a(ZoneFields, {
						zone,
						isFixed,
						onChange: put
					}), !isFixed && a(Button, {
						kind: "bad",
						onPress: () => put(),
						children: t$1("remove_zone")
					})]
				}, `${at}of${zones.length}`)
			]
		})]
	});
};
var centreOf = (zones) => city().value?.centre ?? zones[0]?.area[0] ?? {
	lat: 0,
	lng: 0
};
var ZoneMap = ({ zones, at, chosen, isFixed, onChange }) => {
	const corner = useSignal(void 0);
	const fit = useSignal(zones.length > 0 ? zones.flatMap(({ area }) => area) : [centreOf(zones)]);
	y$1(() => {
		corner.value = void 0;
	}, [at]);
	const zone = zones[at];
	const area = zone?.area ?? [];
	const shape = (changed) => zone && onChange({
		...zone,
		area: changed
	});
	const mayRemove = corner.value !== void 0 && area.length > LEAST;
	const remove = () => {
		if (mayRemove) shape(area.filter((_, place) => place !== corner.value));
		corner.value = void 0;
	};
	const press = (place) => {
		const found = zones.findIndex((one) => isIn(place, one.area));
		if (found >= 0 && found !== at) chosen.value = found;
		else if (!isFixed) shape(withCorner(area, place));
	};
	const pins = area.map((place, number) => ({
		name: `${number}`,
		at: place,
		label: t$1("corner", { number: `${number + 1}` }),
		kind: number === corner.value ? "bad" : "dot",
		onPress: () => {
			corner.value = number;
		},
		onMove: (to) => shape(area.map((one, which) => which === number ? rounded(to) : one))
	}));
	const areas = zones.map((one, place) => ({
		name: `${one.zone_id ?? place}`,
		corners: one.area,
		chosen: place === at
	}));
	return a("div", {
		class: "stack",
		onKeyDown: ({ key }) => key === "Delete" && remove(),
		children: [a(MapView, {
			label: t$1("zones"),
			fit: fit.value,
			areas,
			onPlace: press,
			pins: isFixed ? [] : pins
		}), zone && !isFixed && a("div", {
			class: "side wrap",
			children: [a(Button, {
				onPress: () => shape(withMiddle(area)),
				children: t$1("add_corner")
			}), a(Button, {
				disabled: !mayRemove,
				onPress: remove,
				children: t$1("remove_corner")
			})]
		})]
	});
};
var ZoneFields = ({ zone, isFixed, onChange }) => {
	const name = useSignal(zone.name);
	return a($, { children: [a(Field, {
		label: t$1("name"),
		value: name,
		disabled: isFixed,
		maxLength: 80,
		onInput: (text) => onChange({
			...zone,
			name: text
		})
	}), a(Fields, {
		of: zone.fee ?? {},
		names: WAY,
		disabled: isFixed,
		onChange: (members) => onChange({
			...zone,
			fee: {
				...zone.fee,
				...members
			}
		})
	})] });
};
// src/desk/city/page.tsx
var PARTS = {
	zones: ZonesPage,
	fees: FeesPage,
	settings: SettingsPage,
	policy: PolicyPage,
	taxes: TaxesPage,
	holidays: HolidaysPage,
	coupons: Coupons,
	rules: Rules,
	payouts: MoneyPage,
	books: Books,
	audit: Audit,
	nodes: Nodes
};
var NAMES = Object.keys(PARTS);
var CityPage = ({ part = "zones" }) => {
	const open = NAMES.find((name) => name === part);
	if (!open) return a(Lost, { start: pages.to("city") });
	const Page = PARTS[open];
	const parts = NAMES.map((name) => ({
		name,
		text: t$1(name),
		href: pages.to("part", { part: name })
	}));
	return a(Parts, {
		label: t$1("city"),
		parts,
		open,
		children: a(Page, {}, open)
	});
};
// src/core/texts/desk-plans/index.ts
var t = speak({
	de: {
		planned_ago: "Geplant: {ago}",
		unplanned: {
			one: "Für eine Lieferung gibt es keinen Kurier",
			other: "Für {count} Lieferungen gibt es keinen Kurier"
		},
		no_plans: "Kein Kurier hat einen Stopp",
		no_plans_detail: "Pläne erscheinen hier, wenn eine Küche eine Bestellung annimmt und ein Kurier im Dienst ist.",
		unavailable: "Die Pläne sind nicht verfügbar",
		map_of_plan: "Stopps von {name}",
		show_plan: "Auf der Karte zeigen: {name}",
		stop_pickup: "{number} abholen",
		stop_drop: "{number} liefern",
		is_accepted: "Angenommen",
		is_offered: "Angeboten",
		is_planned: "Geplant",
		waits_at: "Vorschlag: bis {time} bei {name} warten",
		why: "Warum dieser Kurier",
		from_offer: "Diese Kuriere wurden für das Angebot um {time} verglichen.",
		from_join: "Um {time} zu einer anderen Lieferung aus demselben Restaurant hinzugefügt.",
		from_swap: "Zwei Kuriere haben um {time} Lieferungen dieses Restaurants getauscht.",
		from_plan: "Noch wurde niemand gefragt. Der Plan von {time} kann sich ändern.",
		no_reasons: "Für diese Lieferung gibt es keinen Vergleich der Kuriere.",
		at_door: "an der Tür um {time}",
		verdict_chosen: "Gewählt",
		verdict_dearer: "Alle Kunden zusammen würden {time} länger warten.",
		verdict_no_place: "Sie passt nicht zwischen die anderen Stopps.",
		verdict_declined: "Hat diese Lieferung abgelehnt oder verloren.",
		verdict_unfit: "Nicht im Dienst, pausiert oder ohne aktuellen Standort."
	},
	en: {
		planned_ago: "Planned {ago}",
		unplanned: {
			one: "One delivery has no courier in the plan",
			other: "{count} deliveries have no courier in the plan"
		},
		no_plans: "No courier has a stop",
		no_plans_detail: "Plans appear here when a kitchen accepts an order and a courier is on shift.",
		unavailable: "The plans are not available",
		map_of_plan: "Stops of {name}",
		show_plan: "Show on the map: {name}",
		stop_pickup: "Pick up {number}",
		stop_drop: "Deliver {number}",
		is_accepted: "Accepted",
		is_offered: "Offered",
		is_planned: "Planned",
		waits_at: "Suggestion: wait near {name} until {time}",
		why: "Why this courier",
		from_offer: "These couriers were compared for the offer at {time}.",
		from_join: "Added at {time} to another delivery from the same restaurant.",
		from_swap: "Two couriers exchanged deliveries of this restaurant at {time}.",
		from_plan: "Nobody has been asked yet. The plan of {time} can still change.",
		no_reasons: "There is no comparison of couriers for this delivery.",
		at_door: "at the door by {time}",
		verdict_chosen: "Chosen",
		verdict_dearer: "All customers together would wait {time} longer.",
		verdict_no_place: "It does not fit between their other stops.",
		verdict_declined: "Has declined or lost this delivery.",
		verdict_unfit: "Off shift, paused, or without a recent location."
	},
	es: {
		planned_ago: "Planificado {ago}",
		unplanned: {
			one: "No hay repartidor para una entrega",
			other: "No hay repartidor para {count} entregas"
		},
		no_plans: "Ningún repartidor tiene paradas",
		no_plans_detail: "Los planes aparecen aquí cuando una cocina acepta un pedido y hay un repartidor de turno.",
		unavailable: "Los planes no están disponibles",
		map_of_plan: "Paradas de {name}",
		show_plan: "Mostrar en el mapa: {name}",
		stop_pickup: "Recoger {number}",
		stop_drop: "Entregar {number}",
		is_accepted: "Aceptada",
		is_offered: "Ofrecida",
		is_planned: "Planificada",
		waits_at: "Sugerencia: esperar cerca de {name} hasta las {time}",
		why: "Por qué este repartidor",
		from_offer: "Estos repartidores se compararon para la oferta de las {time}.",
		from_join: "Añadida a las {time} a otra entrega del mismo restaurante.",
		from_swap: "Dos repartidores intercambiaron entregas de este restaurante a las {time}.",
		from_plan: "Aún no se ha preguntado a nadie. El plan de las {time} puede cambiar.",
		no_reasons: "No hay comparación de repartidores para esta entrega.",
		at_door: "en la puerta a las {time}",
		verdict_chosen: "Elegido",
		verdict_dearer: "Entre todos, los clientes esperarían {time} más.",
		verdict_no_place: "No cabe entre sus otras paradas.",
		verdict_declined: "Ha rechazado o perdido esta entrega.",
		verdict_unfit: "Fuera de turno, en pausa o sin ubicación reciente."
	},
	fr: {
		planned_ago: "Planifié {ago}",
		unplanned: {
			one: "Aucun livreur pour une livraison",
			other: "Aucun livreur pour {count} livraisons"
		},
		no_plans: "Aucun livreur n’a d’arrêt",
		no_plans_detail: "Les tournées apparaissent ici quand une cuisine accepte une commande et qu’un livreur est en service.",
		unavailable: "Les tournées ne sont pas disponibles",
		map_of_plan: "Arrêts de {name}",
		show_plan: "Afficher sur la carte : {name}",
		stop_pickup: "Récupérer {number}",
		stop_drop: "Livrer {number}",
		is_accepted: "Acceptée",
		is_offered: "Proposée",
		is_planned: "Planifiée",
		waits_at: "Suggestion : attendre près de {name} jusqu’à {time}",
		why: "Pourquoi ce livreur",
		from_offer: "Ces livreurs ont été comparés pour l’offre de {time}.",
		from_join: "Ajoutée à {time} à une autre livraison du même restaurant.",
		from_swap: "Deux livreurs ont échangé des livraisons de ce restaurant à {time}.",
		from_plan: "Personne n’a encore été sollicité. Le plan de {time} peut changer.",
		no_reasons: "Il n’y a pas de comparaison des livreurs pour cette livraison.",
		at_door: "à la porte à {time}",
		verdict_chosen: "Choisi",
		verdict_dearer: "Au total, les clients attendraient {time} de plus.",
		verdict_no_place: "Elle ne s’insère pas entre ses autres arrêts.",
		verdict_declined: "A refusé ou perdu cette livraison.",
		verdict_unfit: "Hors service, en pause ou sans position récente."
	},
	pt: {
		planned_ago: "Planeado {ago}",
		unplanned: {
			one: "Não há estafeta para uma entrega",
			other: "Não há estafeta para {count} entregas"
		},
		no_plans: "Nenhum estafeta tem paragens",
		no_plans_detail: "Os planos aparecem aqui quando uma cozinha aceita uma encomenda e há um estafeta de turno.",
		unavailable: "Os planos não estão disponíveis",
		map_of_plan: "Paragens de {name}",
		show_plan: "Mostrar no mapa: {name}",
		stop_pickup: "Recolher {number}",
		stop_drop: "Entregar {number}",
		is_accepted: "Aceite",
		is_offered: "Oferecida",
		is_planned: "Planeada",
		waits_at: "Sugestão: esperar perto de {name} até às {time}",
		why: "Porquê este estafeta",
		from_offer: "Estes estafetas foram comparados para a oferta das {time}.",
		from_join: "Acrescentada às {time} a outra entrega do mesmo restaurante.",
		from_swap: "Dois estafetas trocaram entregas deste restaurante às {time}.",
		from_plan: "Ainda não se perguntou a ninguém. O plano das {time} pode mudar.",
		no_reasons: "Não há comparação de estafetas para esta entrega.",
		at_door: "à porta às {time}",
		verdict_chosen: "Escolhido",
		verdict_dearer: "No total, os clientes esperariam mais {time}.",
		verdict_no_place: "Não cabe entre as outras paragens.",
		verdict_declined: "Recusou ou perdeu esta entrega.",
		verdict_unfit: "Fora de turno, em pausa ou sem localização recente."
	}
});
// src/ui/stop-pins.ts
var stopPins = (stops) => {
	const isNumbered = stops.filter(({ isDoor }) => isDoor).length > 1 || stops.length > 2;
	const pins = new Map();
	for (const [index, { point, label, isDoor }] of stops.entries()) {
		const name = `${point.lat},${point.lng}`;
		const known = pins.get(name);
		const mark = isNumbered ? `${index + 1}` : void 0;
		const own = mark ? `${mark}. ${label}` : label;
		pins.set(name, {
			name,
			at: point,
			label: known ? `${known.label}, ${own}` : own,
			mark: known?.mark ? `${known.mark.split("·")[0]}·${mark}` : mark,
			icon: isDoor ? "home" : "pot",
			kind: isDoor ? "good" : "plain"
		});
	}
	return [...pins.values()];
};
// src/desk/plans/courier-name.ts
var courierName = (id) => t$2("courier_name", { id: shortOf(id) });
// src/desk/plans/page.tsx
var LOOK_MS$1 = 8e3;
var PlansPage = () => {
	const summary = useSignal();
	const rows = useRows("plans", async (cursor) => {
		const page = await call("GET /v1/admin/plans", { query: {
			limit: 100,
			cursor
		} });
		summary.value = page;
		return page;
	});
	useRestaurants();
	const load = () => rows.isLoading.peek() ? void 0 : rows.again();
	useTold({ types: ["delivery.", "offer."] }, load);
	useNow(LOOK_MS$1, load);
	const { available = true, note, planned_at, unplanned = [] } = summary.value ?? {};
	const empty = available ? {
		icon: "map",
		title: t("no_plans"),
		text: t("no_plans_detail")
	} : {
		icon: "alert",
		title: t("unavailable"),
		text: note ?? void 0
	};
	return a("div", {
		class: "stack",
		children: [a("p", {
			class: "side wrap",
			children: [planned_at && a("span", {
				class: "soft",
				children: t("planned_ago", { ago: ago(planned_at) })
			}), unplanned.length > 0 && a("a", {
				href: pages.to("orders"),
				children: t("unplanned", { count: unplanned.length })
			})]
		}), a(Listed, {
			of: rows,
			empty,
			children: (plans) => a(PlansView, { plans })
		})]
	});
};
var stopText = ({ kind, number }) => t(`stop_${kind}`, { number });
var PlansView = ({ plans }) => {
	const chosen = useSignal();
	const shown = plans.find(({ courier_id }) => courier_id === chosen.value) ?? plans[0];
	return a("div", {
		class: "plans",
		children: [shown && a(PlanMap, { plan: shown }, shown.courier_id), a("div", {
			class: "stack",
			children: plans.map((plan) => a(PlanCard, {
				plan,
				isShown: plan === shown,
				onShow: () => {
					chosen.value = plan.courier_id;
				}
			}, plan.courier_id))
		})]
	});
};
var PlanMap = ({ plan: { courier_id, position, stops, wait_at } }) => {
	const name = courierName(courier_id);
	const pins = stopPins(stops.map((stop) => ({
		point: stop.point,
		label: stopText(stop),
		isDoor: stop.kind === "drop"
	})));
	if (wait_at) pins.push({
		name: "wait",
		at: wait_at.point,
		label: wait_at.label,
		icon: "clock"
	});
	if (position) pins.push({
		name: "me",
		at: position,
		label: name,
		icon: "bike",
		kind: "warm"
	});
	const line = [
		position ?? [],
		stops.map(({ point }) => point),
		wait_at?.point ?? []
	].flat();
	return a(MapView, {
		label: t("map_of_plan", { name }),
		pins,
		line
	});
};
var COMMITMENTS = {
	accepted: "good",
	offered: "warm",
	planned: "plain"
};
var PlanCard = ({ plan: { courier_id, vehicle, stops, wait_at }, isShown, onShow }) => {
	const name = courierName(courier_id);
	return a("article", {
		class: "card stack",
		children: [
			a("header", {
				class: "side",
				children: [
					a("h2", { children: a("a", {
						href: pageOf(courier_id),
						children: name
					}) }),
					a("span", {
						class: "grow soft",
						children: say$1("vehicle", vehicle)
					}),
					a(Button, {
						icon: "map",
						label: t("show_plan", { name }),
						pressed: isShown,
						onPress: onShow
					})
				]
			}),
			stops.length > 0 && a("ol", { children: stops.map((stop, at) => a("li", {
				class: "side",
				children: [
					a("span", {
						class: "number soft",
						children: at + 1
					}),
					a("b", {
						class: "number",
						children: time(stop.at)
					}),
					a("span", {
						class: "grow",
						children: [
							a("a", {
								href: pageOf(stop.order_id),
								children: stopText(stop)
							}),
							" ",
							stop.kind === "pickup" && a("bdi", {
								class: "soft",
								children: nameOf(stop.restaurant_id)
							})
						]
					}),
					a(Badge, {
						kind: COMMITMENTS[stop.commitment],
						children: t.find(`is_${stop.commitment}`) ?? stop.commitment
					})
				]
			}, `${stop.delivery_id} ${stop.kind}`)) }),
			wait_at && a("p", { children: t.parts("waits_at", {
				name: a("bdi", { children: wait_at.label }),
				time: time(wait_at.until)
			}) })
		]
	});
};
// src/desk/plans/why.tsx
var LOOK_MS = 15e3;
var Why = ({ deliveryId: id }) => {
	const name = `why/${id}`;
	const read = () => answer("GET /v1/admin/delivery/{id}/why", { path: { id } });
	const reasons = contentOf$1(name);
	useTold({ id }, () => reasons.refresh(read));
	useNow(LOOK_MS, () => reasons.value?.state === "unassigned" && reasons.load(read));
	return a("section", {
		class: "card stack why",
		children: [a("h2", { children: t("why") }), a(Shown, {
			name,
			read,
			children: (of) => a(Reasons, { of })
		})]
	});
};
var SOURCES = [
	"offer",
	"join",
	"swap",
	"plan"
];
var Reasons = ({ of: { source, at, note, candidates } }) => {
	const known = SOURCES.find((one) => one === source);
	return a("div", {
		class: "stack",
		children: [
			a("p", { children: known && at ? t(`from_${known}`, { time: time(at) }) : t("no_reasons") }),
			note && a("p", {
				class: "soft small",
				lang: "en",
				children: note
			}),
			candidates.length > 0 && a("ol", { children: candidates.map((candidate) => a(Candidate, { of: candidate }, candidate.courier_id)) })
		]
	});
};
var Candidate = ({ of }) => {
	const { courier_id, door_at, verdict, dearer_by_s: seconds } = of;
	const reason = verdict === "dearer" ? t("verdict_dearer", { time: `${countdown(seconds ?? 0)}\u00a0min` }) : t.find(`verdict_${verdict}`) ?? verdict;
	return a("li", { children: [a("p", {
		class: "side wrap",
		children: [a("a", {
			class: "grow strong",
			href: pageOf(courier_id),
			children: courierName(courier_id)
		}), a("span", {
			class: "number",
			children: t("at_door", { time: time(door_at) })
		})]
	}), verdict === "chosen" ? a(Badge, {
		kind: "good",
		icon: "check",
		children: reason
	}) : a("p", {
		class: "soft",
		children: reason
	})] });
};
// src/ui/countdown.tsx
var Countdown = ({ until, urgent_s = 30, onEnd }) => {
	const end = new Date(until).getTime();
	const left = useSignal((end - now()) / 1e3);
	y$1(() => {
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
// src/desk/queues/fraud.tsx
var Fraud = () => {
	const state = useSignal("open");
	const rows = useRows(state.value, (cursor) => call("GET /v1/admin/fraud/cases", { query: {
		state: state.value,
		cursor,
		limit: 50
	} }));
	const again = () => rows.again();
	useTold({ types: ["fraud."] }, again);
	return a("div", {
		class: "stack",
		children: [a("div", {
			class: "side wrap",
			children: [a(OneOf, {
				chips: true,
				bare: true,
				label: t$1("which"),
				value: state.value,
				options: [
					"open",
					"allowed",
					"denied",
					"moot"
				].map((value) => ({
					value,
					text: say("case", value)
				})),
				onChange: (value) => {
					state.value = value;
				}
			}), a(ButtonLink, {
				kind: "quiet",
				icon: "settings",
				href: pages.to("part", { part: "rules" }),
				children: t$1("rules")
			})]
		}), a(Cards, {
			of: rows,
			empty: {
				icon: "shield",
				title: t$1("no_fraud")
			},
			children: (one) => a(FraudCase, {
				of: one,
				onDone: again
			}, one.case_id)
		})]
	});
};
var figureOf = ({ signal, value }, currency) => {
	if (signal === "new_account_total") return money({
		amount: value,
		currency
	});
	if (signal.endsWith("permille")) return `${value / 10} %`;
	return signal.includes("percent") ? `${value} %` : `${value}`;
};
var FraudCase = ({ of, onDone }) => {
	const { order_id, account_id, total, points, hits, state, decide_by, reason, device, card } = of;
	return a("article", {
		class: "card stack",
		children: [
			a("header", {
				class: "side wrap",
				children: [
					a("h2", {
						class: "grow",
						children: [
							shortOf(order_id),
							" · ",
							money(total)
						]
					}),
					a(Badge, {
						kind: state === "open" ? "warm" : "plain",
						children: say("case", state)
					}),
					a(Badge, {
						kind: points >= 80 ? "bad" : "warm",
						children: t$1("points", { count: points })
					})
				]
			}),
			a("ul", {
				class: "hits",
				children: hits.map((hit) => a("li", {
					class: "side",
					children: [
						a("b", {
							class: "number",
							children: ["+", hit.points]
						}),
						a("span", {
							class: "grow",
							children: say.find("signal", hit.signal) ?? hit.what
						}),
						a("span", {
							class: "number",
							children: figureOf(hit, total.currency)
						})
					]
				}, `${hit.signal}${hit.at_least}`))
			}),
			state === "open" && decide_by && a("p", {
				class: "soft",
				children: [
					t$1("decide_by"),
					" ",
					a(Countdown, {
						until: decide_by,
						urgent_s: 120
					})
				]
			}),
			reason && a("p", { children: [
				a("span", {
					class: "soft",
					children: [t$1("reason"), ":"]
				}),
				" ",
				a("bdi", { children: reason })
			] }),
			a("footer", {
				class: "side wrap",
				children: [
					mayJudge("operator", of) && (state === "open" || state === "denied") && a($, { children: [a(Decide, {
						of,
						decision: "allow",
						onDone
					}), state === "open" && a(Decide, {
						of,
						decision: "deny",
						onDone
					})] }),
					state !== "denied" && a("a", {
						href: pageOf(order_id),
						children: t$1("order")
					}),
					a("a", {
						href: pageOf(account_id),
						children: t$1("customer")
					}),
					may("operator") && [device, card].map((mark) => mark && a("button", {
						type: "button",
						class: "link",
						onClick: () => openOver(a(BanDeed, {
							subject: mark,
							onDone
						})),
						children: t$1(mark === device ? "ban_device" : "ban_card")
					}, mark))
				]
			})
		]
	});
};
var Decide = ({ of, decision, onDone }) => {
	const text = say("fraud", decision);
	return a(Button, {
		kind: decision === "deny" ? "bad" : "plain",
		label: `${text}: ${shortOf(of.order_id)}`,
		onPress: () => openOver(a(DecideDeed, {
			of,
			decision,
			onDone
		})),
		children: text
	});
};
var DecideDeed = ({ of, decision, onDone }) => {
	const reason = useText();
	const decide = async () => {
		const body = {
			decision,
			reason: reason.value
		};
		await call("POST /v1/admin/fraud/cases/{id}/decide", {
			path: { id: of.case_id },
			body
		});
		await onDone();
	};
	const isOver = of.state === "denied";
	return a(Deed, {
		title: `${say("fraud", decision)}: ${shortOf(of.order_id)}`,
		what: t$1(decision === "deny" ? "deny_what" : isOver ? "appeal_what" : "allow_what"),
		act: say("fraud", decision),
		bad: decision === "deny",
		done: t$1("decided"),
		waits: !reason.value.trim(),
		onDo: decide,
		children: a(Reason, { value: reason })
	});
};
export { CityPage, Fraud, PlansPage, Why };
