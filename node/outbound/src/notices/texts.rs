//! Texts of all messages in every language. Placeholders: `{number}` is the order's short number,
//! followed by date and time if the order is scheduled. `{restaurant}` is a name, `{amount}` an
//! amount of money, `{rate}` a commission, `{decision}` a title and `{time}` a time of day.
//!
//! Each text fits into one short message and contains no personal data, because phones show
//! messages on locked screens.

use crate::languages::Language;
use domain::notice::NoticeKind;

macro_rules! texts {
    ($($kind:ident {
        en $en:literal de $de:literal es $es:literal pt $pt:literal fr $fr:literal
    })*) => {
        /// Returns the text for a kind of message in a language, with its placeholders not filled
        /// yet.
        pub(super) fn text(kind: NoticeKind, language: Language) -> &'static str {
            match kind {
                $(NoticeKind::$kind => match language {
                    Language::En => $en,
                    Language::De => $de,
                    Language::Es => $es,
                    Language::Pt => $pt,
                    Language::Fr => $fr,
                },)*
            }
        }
    };
}

texts! {
    OrderAccepted {
        en "{restaurant} is on it: order {number} will be ready at about {time}."
        de "{restaurant} ist dran: Bestellung {number} ist gegen {time} fertig."
        es "{restaurant} está en ello: el pedido {number} estará listo hacia las {time}."
        pt "{restaurant} já começou: a encomenda {number} fica pronta por volta das {time}."
        fr "{restaurant} s'en occupe : la commande {number} sera prête vers {time}."
    }
    OrderConfirmed {
        en "Thank you. We have received order {number} and sent it to {restaurant}."
        de "Vielen Dank. Wir haben Bestellung {number} erhalten und an {restaurant} geschickt."
        es "Gracias. Hemos recibido el pedido {number} y lo hemos enviado a {restaurant}."
        pt "Obrigado. Recebemos a encomenda {number} e enviámo-la para {restaurant}."
        fr "Merci. Nous avons reçu la commande {number} et l'avons transmise à {restaurant}."
    }
    OrderRejected {
        en "{restaurant} cannot take order {number}. You pay nothing."
        de "{restaurant} kann Bestellung {number} nicht annehmen. Sie zahlen nichts."
        es "{restaurant} no puede aceptar el pedido {number}. No se le cobra nada."
        pt "{restaurant} não pode aceitar a encomenda {number}. Não paga nada."
        fr "{restaurant} ne peut pas accepter la commande {number}. Vous ne payez rien."
    }
    OrderExpired {
        en "{restaurant} did not answer order {number} in time. You pay nothing."
        de "{restaurant} hat Bestellung {number} nicht rechtzeitig beantwortet. Sie zahlen nichts."
        es "{restaurant} no respondió a tiempo al pedido {number}. No se le cobra nada."
        pt "{restaurant} não respondeu a tempo à encomenda {number}. Não paga nada."
        fr "{restaurant} n'a pas répondu à temps à la commande {number}. Vous ne payez rien."
    }
    OrderCancelled {
        en "Order {number} at {restaurant} was cancelled. The order shows why."
        de "Bestellung {number} bei {restaurant} wurde storniert. Warum, steht dort."
        es "El pedido {number} de {restaurant} se ha cancelado. El motivo está en el pedido."
        pt "A encomenda {number} de {restaurant} foi cancelada. O motivo está na encomenda."
        fr "La commande {number} chez {restaurant} est annulée. La commande dit pourquoi."
    }
    NoCourier {
        en "We found nobody to bring order {number} from {restaurant}. You pay nothing."
        de "Niemand konnte Bestellung {number} von {restaurant} bringen. Sie zahlen nichts."
        es "Nadie podía llevar el pedido {number} de {restaurant}. No se le cobra nada."
        pt "Ninguém pôde levar a encomenda {number} de {restaurant}. Não paga nada."
        fr "Personne n'a pu livrer la commande {number} de {restaurant}. Vous ne payez rien."
    }
    OrderDelayed {
        en "{restaurant} needs a little longer: order {number} will be ready at about {time}."
        de "{restaurant} braucht etwas länger: Bestellung {number} ist gegen {time} fertig."
        es "{restaurant} tarda un poco más: el pedido {number} estará hacia las {time}."
        pt "{restaurant} precisa de mais tempo: a encomenda {number} fica pronta pelas {time}."
        fr "{restaurant} a besoin de plus de temps : commande {number} prête vers {time}."
    }
    OrderReady {
        en "Order {number} waits for you at {restaurant}."
        de "Bestellung {number} wartet bei {restaurant} auf Sie."
        es "El pedido {number} le espera en {restaurant}."
        pt "A encomenda {number} espera por si em {restaurant}."
        fr "La commande {number} vous attend chez {restaurant}."
    }
    OrderPickedUp {
        en "Order {number} from {restaurant} is on its way."
        de "Bestellung {number} von {restaurant} ist unterwegs."
        es "El pedido {number} de {restaurant} está en camino."
        pt "A encomenda {number} de {restaurant} vai a caminho."
        fr "La commande {number} de {restaurant} est en route."
    }
    CourierAtDoor {
        en "Order {number} is at your door."
        de "Bestellung {number} ist an Ihrer Tür."
        es "El pedido {number} está en su puerta."
        pt "A encomenda {number} está à sua porta."
        fr "La commande {number} est devant votre porte."
    }
    CourierCalling {
        en "Your courier is trying to reach you about order {number}. Please come to the door."
        de "Ihr Kurier versucht, Sie zu erreichen (Bestellung {number}). Bitte kommen Sie zur Tür."
        es "Su repartidor intenta localizarle por el pedido {number}. Por favor, vaya a la puerta."
        pt "O estafeta está a tentar falar consigo (encomenda {number}). Por favor, vá à porta."
        fr "Votre livreur cherche à vous joindre (commande {number}). Merci de venir à la porte."
    }
    OrderDelivered {
        en "Order {number} from {restaurant} was delivered. Enjoy!"
        de "Bestellung {number} von {restaurant} ist da. Guten Appetit!"
        es "El pedido {number} de {restaurant} se ha entregado. ¡Buen provecho!"
        pt "A encomenda {number} de {restaurant} foi entregue. Bom apetite!"
        fr "La commande {number} de {restaurant} est livrée. Bon appétit !"
    }
    OrderNoShow {
        en "Nobody took order {number} from {restaurant}. The order shows what it costs."
        de "Bestellung {number} von {restaurant} hat niemand angenommen. Die Kosten stehen dort."
        es "Nadie recogió el pedido {number} de {restaurant}. El coste está en el pedido."
        pt "Ninguém recebeu a encomenda {number} de {restaurant}. O custo está na encomenda."
        fr "Personne n'a pris la commande {number} de {restaurant}. Le coût y est indiqué."
    }
    SubstitutionProposed {
        en "{restaurant} proposes a change to order {number}. Please answer by {time}."
        de "{restaurant} schlägt zu Bestellung {number} etwas anderes vor. Bitte bis {time}."
        es "{restaurant} propone un cambio en el pedido {number}. Responda antes de las {time}."
        pt "{restaurant} propõe uma troca na encomenda {number}. Responda até às {time}."
        fr "{restaurant} propose un changement (commande {number}). Répondez avant {time}."
    }
    PaymentDeclined {
        en "The payment of order {number} was declined. Try another way while it waits."
        de "Die Zahlung von Bestellung {number} wurde abgelehnt. Bitte anders bezahlen."
        es "El pago del pedido {number} fue rechazado. Pruebe otro medio mientras espera."
        pt "O pagamento da encomenda {number} foi recusado. Tente outra forma enquanto espera."
        fr "Le paiement de la commande {number} est refusé. Essayez un autre moyen."
    }
    PaymentAction {
        en "Your bank wants you to confirm the payment of order {number}. Open the order."
        de "Ihre Bank möchte die Zahlung von Bestellung {number} bestätigt haben."
        es "Su banco pide que confirme el pago del pedido {number}. Abra el pedido."
        pt "O seu banco pede que confirme o pagamento da encomenda {number}. Abra a encomenda."
        fr "Votre banque demande de confirmer le paiement de la commande {number}."
    }
    RefundDone {
        en "{amount} of order {number} went back to you."
        de "{amount} von Bestellung {number} gehen an Sie zurück."
        es "Se le han devuelto {amount} del pedido {number}."
        pt "Foram-lhe devolvidos {amount} da encomenda {number}."
        fr "{amount} de la commande {number} vous ont été remboursés."
    }
    PaymentReturned {
        en "A late or replaced payment of order {number} was not used. You get {amount} back."
        de "Eine späte oder ersetzte Zahlung für Bestellung {number} geht zurück: {amount}."
        es "Un pago tardío o sustituido del pedido {number} no se usó. Le devolvemos {amount}."
        pt "Um pagamento tardio ou substituído da encomenda {number} foi devolvido: {amount}."
        fr "Un paiement tardif ou remplacé de la commande {number} vous est rendu : {amount}."
    }
    KitchenRestricted {
        en "Stripe has stopped the payouts of {restaurant}. Open Payouts to resolve it."
        de "Stripe hat die Auszahlungen an {restaurant} gestoppt. Bitte Auszahlungen öffnen."
        es "Stripe ha detenido los pagos a {restaurant}. Abra Pagos para resolverlo."
        pt "A Stripe suspendeu os pagamentos a {restaurant}. Abra Pagamentos para resolver."
        fr "Stripe a suspendu les versements à {restaurant}. Ouvrez Versements pour agir."
    }
    DebtAdded {
        en "{amount} of order {number} is still to be paid. Until then cash is not possible."
        de "{amount} von Bestellung {number} sind noch offen. Bis dahin ist Bargeld nicht möglich."
        es "Quedan {amount} por pagar del pedido {number}. Hasta entonces no hay pago en efectivo."
        pt "Faltam pagar {amount} da encomenda {number}. Até lá não pode pagar em dinheiro."
        fr "Il reste {amount} à payer (commande {number}). D'ici là, pas d'espèces."
    }
    ClaimSettled {
        en "Your claim about order {number} is decided: {amount}."
        de "Ihre Reklamation zu Bestellung {number} ist entschieden: {amount}."
        es "Su reclamación del pedido {number} está resuelta: {amount}."
        pt "A sua reclamação da encomenda {number} está decidida: {amount}."
        fr "Votre réclamation (commande {number}) est tranchée : {amount}."
    }
    ClaimRefused {
        en "Your claim about order {number} was refused. The claim shows why."
        de "Ihre Reklamation zu Bestellung {number} wurde abgelehnt. Warum, steht dort."
        es "Su reclamación del pedido {number} fue rechazada. El motivo está en ella."
        pt "A sua reclamação da encomenda {number} foi recusada. O motivo está nela."
        fr "Votre réclamation (commande {number}) est refusée. Elle dit pourquoi."
    }
    KitchenNew {
        en "New order {number}. Please answer by {time}."
        de "Neue Bestellung {number}. Bitte bis {time} antworten."
        es "Pedido nuevo {number}. Responda antes de las {time}."
        pt "Nova encomenda {number}. Responda até às {time}."
        fr "Nouvelle commande {number}. Répondez avant {time}."
    }
    KitchenAgain {
        en "Order {number} waits for your answer."
        de "Bestellung {number} wartet auf Ihre Antwort."
        es "El pedido {number} espera su respuesta."
        pt "A encomenda {number} espera pela sua resposta."
        fr "La commande {number} attend votre réponse."
    }
    KitchenSms {
        en "{restaurant}: order {number} waits for an answer. Please look at the tablet."
        de "{restaurant}: Bestellung {number} wartet auf Antwort. Bitte aufs Tablet schauen."
        es "{restaurant}: el pedido {number} espera respuesta. Mire la tableta, por favor."
        pt "{restaurant}: a encomenda {number} espera resposta. Veja o tablet, por favor."
        fr "{restaurant} : la commande {number} attend une réponse. Regardez la tablette."
    }
    KitchenCall {
        en "Hello {restaurant}. Order {number} waits for your answer. Please look at the tablet."
        de "Hallo {restaurant}. Bestellung {number} wartet auf Antwort. Bitte aufs Tablet schauen."
        es "Hola, {restaurant}. El pedido {number} espera respuesta. Mire la tableta, por favor."
        pt "Olá, {restaurant}. A encomenda {number} espera resposta. Veja o tablet, por favor."
        fr "Bonjour {restaurant}. La commande {number} attend une réponse. Regardez la tablette."
    }
    KitchenDue {
        en "It is time to begin order {number}."
        de "Es ist Zeit für Bestellung {number}."
        es "Es hora de empezar el pedido {number}."
        pt "Está na hora de começar a encomenda {number}."
        fr "Il est temps de commencer la commande {number}."
    }
    KitchenCancelled {
        en "Order {number} was cancelled. Please do not cook it."
        de "Bestellung {number} wurde storniert. Bitte nicht kochen."
        es "El pedido {number} se ha cancelado. No lo prepare, por favor."
        pt "A encomenda {number} foi cancelada. Não a prepare, por favor."
        fr "La commande {number} est annulée. Ne la préparez pas."
    }
    KitchenAnswered {
        en "The customer has answered about order {number}."
        de "Zu Bestellung {number} ist eine Antwort da."
        es "El cliente ha respondido sobre el pedido {number}."
        pt "O cliente respondeu sobre a encomenda {number}."
        fr "Le client a répondu pour la commande {number}."
    }
    KitchenClaim {
        en "There is a claim about order {number} at {restaurant}. Please answer within a day."
        de "Zu Bestellung {number} bei {restaurant} gibt es eine Reklamation."
        es "Hay una reclamación del pedido {number} de {restaurant}. Responda en un día."
        pt "Há uma reclamação da encomenda {number} de {restaurant}. Responda num dia."
        fr "Une réclamation concerne la commande {number} de {restaurant}."
    }
    KitchenWarned {
        en "{restaurant}: too many orders go wrong. Your quality page shows what and how many."
        de "{restaurant}: Zu viele Bestellungen gehen schief. Was und wie viele, steht dort."
        es "{restaurant}: demasiados pedidos salen mal. La página de calidad muestra cuáles."
        pt "{restaurant}: demasiadas encomendas correm mal. A página de qualidade mostra quais."
        fr "{restaurant} : trop de commandes se passent mal. La page qualité dit lesquelles."
    }
    KitchenLimited {
        en "{restaurant} takes fewer orders at a time for now. Your quality page shows why."
        de "{restaurant} bekommt vorerst weniger Bestellungen. Die Qualitätsseite zeigt, warum."
        es "{restaurant} recibe menos pedidos por ahora. La página de calidad muestra por qué."
        pt "{restaurant} recebe menos encomendas por agora. A página de qualidade mostra porquê."
        fr "{restaurant} reçoit moins de commandes pour l'instant. La page qualité dit pourquoi."
    }
    KitchenPaused {
        en "{restaurant} takes no orders for now ({time}). Your quality page shows why."
        de "{restaurant} bekommt vorerst keine Bestellungen ({time}). Warum, steht dort."
        es "{restaurant} no recibe pedidos por ahora ({time}). La página de calidad dice por qué."
        pt "{restaurant} não recebe encomendas por agora ({time}). Veja a página de qualidade."
        fr "{restaurant} ne reçoit plus de commandes pour l'instant ({time}). Voir la page qualité."
    }
    KitchenFreed {
        en "{restaurant} takes orders as usual again."
        de "{restaurant} bekommt wieder Bestellungen wie gewohnt."
        es "{restaurant} vuelve a recibir pedidos como siempre."
        pt "{restaurant} volta a receber encomendas como habitualmente."
        fr "{restaurant} reçoit de nouveau des commandes comme d'habitude."
    }
    RefundOwed {
        en "We owe you {amount} for order {number}. Our support will arrange the payment."
        de "Sie erhalten {amount} für Bestellung {number} zurück. Unser Support zahlt sie aus."
        es "Le debemos {amount} del pedido {number}. Nuestro soporte acordará el pago."
        pt "Devemos-lhe {amount} da encomenda {number}. O nosso apoio combina o pagamento."
        fr "Nous vous devons {amount} pour la commande {number}. L'assistance s'en occupe."
    }
    KitchenAccountSet {
        en "Payouts of {restaurant} go to a new account. Not you? Contact our support now."
        de "Auszahlungen von {restaurant} gehen auf ein neues Konto. Nicht Sie? Sofort melden."
        es "Los pagos a {restaurant} van a otra cuenta. ¿No fue usted? Avise al soporte."
        pt "Os pagamentos a {restaurant} vão para outra conta. Não foi você? Avise o apoio."
        fr "Les versements à {restaurant} changent de compte. Pas vous ? Prévenez-nous vite."
    }
    CourierAccountSet {
        en "Your payouts go to a new account. Not you? Contact our support now."
        de "Ihre Auszahlungen gehen auf ein neues Konto. Nicht Sie? Bitte sofort melden."
        es "Sus pagos van a otra cuenta. ¿No fue usted? Avise al soporte."
        pt "Os seus pagamentos vão para outra conta. Não foi você? Avise o apoio."
        fr "Vos versements changent de compte. Pas vous ? Prévenez-nous vite."
    }
    OperatorsAccountSet {
        en "The company's bank account for payouts was set. Check it in the desk."
        de "Das Firmenkonto für Auszahlungen wurde festgelegt. Bitte prüfen."
        es "Se ha fijado la cuenta de la empresa para los pagos. Compruébela."
        pt "A conta da empresa para pagamentos foi definida. Verifique-a."
        fr "Le compte de l'entreprise pour les versements a été défini. Vérifiez-le."
    }
    OperatorsPayout {
        en "A payout of {amount} was not made. See why under Payouts."
        de "Eine Auszahlung von {amount} ist nicht erfolgt. Der Grund steht unter Auszahlungen."
        es "No se ha hecho un pago de {amount}. Vea el motivo en Pagos."
        pt "Um pagamento de {amount} não foi feito. Veja o motivo em Pagamentos."
        fr "Un versement de {amount} n'a pas été fait. Voyez le motif dans Versements."
    }
    KitchenApproved {
        en "{restaurant} is approved. Open the kitchen app to take orders."
        de "{restaurant} ist freigegeben. Bestellungen nehmen Sie in der Küchen-App an."
        es "{restaurant} está aprobado. Abra la app de cocina para recibir pedidos."
        pt "{restaurant} foi aprovado. Abra a app da cozinha para receber encomendas."
        fr "{restaurant} est validé. Ouvrez l'appli cuisine pour recevoir des commandes."
    }
    KitchenRejected {
        en "{restaurant} was not approved. See why in the kitchen app, and apply again."
        de "{restaurant} wurde nicht freigegeben. Die Küchen-App zeigt, was zu ändern ist."
        es "{restaurant} no se ha aprobado. La app de cocina muestra qué cambiar."
        pt "{restaurant} não foi aprovado. A app da cozinha mostra o que deve alterar."
        fr "{restaurant} n'a pas été validé. L'appli cuisine indique quoi modifier."
    }
    CourierApproved {
        en "You are approved as a courier. Open the app to start a shift."
        de "Sie sind als Kurier freigegeben. Ihre Schicht beginnen Sie in der App."
        es "Su solicitud de repartidor está aprobada. Abra la app para empezar un turno."
        pt "A sua candidatura a estafeta foi aprovada. Abra a app para começar um turno."
        fr "Votre candidature de livreur est validée. Ouvrez l'appli pour commencer."
    }
    CourierRejected {
        en "Your courier application was not approved. The app shows why."
        de "Ihre Bewerbung als Kurier wurde abgelehnt. Den Grund zeigt die App."
        es "Su solicitud de repartidor no se ha aprobado. La app muestra el motivo."
        pt "A sua candidatura a estafeta não foi aprovada. A app mostra o motivo."
        fr "Votre candidature de livreur n'a pas été validée. L'appli dit pourquoi."
    }
    CourierOffer {
        en "A delivery from {restaurant}. Please answer by {time}."
        de "Eine Lieferung von {restaurant}. Bitte bis {time} antworten."
        es "Una entrega de {restaurant}. Responda antes de las {time}."
        pt "Uma entrega de {restaurant}. Responda até às {time}."
        fr "Une livraison de {restaurant}. Répondez avant {time}."
    }
    CourierReady {
        en "Order {number} is ready at {restaurant}."
        de "Bestellung {number} ist bei {restaurant} fertig."
        es "El pedido {number} está listo en {restaurant}."
        pt "A encomenda {number} está pronta em {restaurant}."
        fr "La commande {number} est prête chez {restaurant}."
    }
    CourierReleased {
        en "Order {number} from {restaurant} is not yours any more."
        de "Bestellung {number} von {restaurant} gehört nicht mehr Ihnen."
        es "El pedido {number} de {restaurant} ya no es suyo."
        pt "A encomenda {number} de {restaurant} já não é sua."
        fr "La commande {number} de {restaurant} n'est plus la vôtre."
    }
    CourierMeasured {
        en "Something has changed in how you may work. Your quality page shows what and why."
        de "An Ihrer Arbeit hat sich etwas geändert. Was und warum, zeigt die Qualitätsseite."
        es "Algo ha cambiado en su trabajo. La página de calidad muestra qué y por qué."
        pt "Algo mudou no seu trabalho. A página de qualidade mostra o quê e porquê."
        fr "Quelque chose a changé dans votre travail. La page qualité dit quoi et pourquoi."
    }
    OperatorsAlert {
        en "{restaurant} does not react to order {number}."
        de "{restaurant} reagiert nicht auf Bestellung {number}."
        es "{restaurant} no reacciona al pedido {number}."
        pt "{restaurant} não reage à encomenda {number}."
        fr "{restaurant} ne réagit pas à la commande {number}."
    }
    OperatorsNoCourier {
        en "Nobody carries order {number} from {restaurant}. Please find a courier."
        de "Niemand bringt Bestellung {number} von {restaurant}. Bitte einen Kurier suchen."
        es "Nadie lleva el pedido {number} de {restaurant}. Hace falta un repartidor."
        pt "Ninguém leva a encomenda {number} de {restaurant}. É preciso um estafeta."
        fr "Personne ne livre la commande {number} de {restaurant}. Il faut un livreur."
    }
    OperatorsFailed {
        en "Order {number} from {restaurant} could not be handed over."
        de "Bestellung {number} von {restaurant} konnte nicht übergeben werden."
        es "El pedido {number} de {restaurant} no se pudo entregar."
        pt "A encomenda {number} de {restaurant} não pôde ser entregue."
        fr "La commande {number} de {restaurant} n'a pas pu être remise."
    }
    OperatorsStranded {
        en "Order {number} from {restaurant} is in the bag of a courier who was banned."
        de "Bestellung {number} von {restaurant} hat jemand, der gesperrt wurde, in der Tasche."
        es "El pedido {number} de {restaurant} lo lleva un repartidor que ha sido vetado."
        pt "A encomenda {number} de {restaurant} está com um estafeta que foi banido."
        fr "La commande {number} de {restaurant} est chez un livreur qui a été exclu."
    }
    OperatorsReview {
        en "Order {number} at {restaurant} waits to be looked at. Please decide by {time}."
        de "Bestellung {number} bei {restaurant} wartet auf Prüfung. Bitte bis {time} entscheiden."
        es "El pedido {number} de {restaurant} espera revisión. Decida antes de las {time}."
        pt "A encomenda {number} de {restaurant} espera verificação. Decida até às {time}."
        fr "La commande {number} chez {restaurant} attend une vérification, avant {time}."
    }
    OperatorsPaused {
        en "{restaurant} was paused by its quality score. Please look at it."
        de "{restaurant} wurde wegen seiner Qualität pausiert. Bitte ansehen."
        es "{restaurant} se ha pausado por su calidad. Mírelo, por favor."
        pt "{restaurant} foi pausado pela sua qualidade. Veja, por favor."
        fr "{restaurant} a été suspendu à cause de sa qualité. Regardez, s'il vous plaît."
    }
    OperatorsMoney {
        en "The money of order {number} is stuck at the gateway."
        de "Das Geld von Bestellung {number} hängt beim Zahlungsdienst."
        es "El dinero del pedido {number} está atascado en la pasarela."
        pt "O dinheiro da encomenda {number} está preso no serviço de pagamento."
        fr "L'argent de la commande {number} est bloqué chez le prestataire."
    }
    OperatorsDispute {
        en "The payment of order {number} is disputed: {amount}."
        de "Die Zahlung von Bestellung {number} wird bestritten: {amount}."
        es "El pago del pedido {number} está en disputa: {amount}."
        pt "O pagamento da encomenda {number} está em disputa: {amount}."
        fr "Le paiement de la commande {number} est contesté : {amount}."
    }
    OperatorsDifference {
        en "Our books and the gateway's say different things. Please look at the differences."
        de "Unsere Bücher und die des Zahlungsdienstes weichen ab. Bitte die Differenzen ansehen."
        es "Nuestros libros y los de la pasarela no coinciden. Mire las diferencias."
        pt "As nossas contas e as do serviço de pagamento não batem. Veja as diferenças."
        fr "Nos comptes et ceux du prestataire diffèrent. Regardez les écarts."
    }
    WebhookOff {
        en "A webhook was turned off, since it did not answer for days."
        de "Ein Webhook wurde abgeschaltet, weil er tagelang nicht geantwortet hat."
        es "Se ha apagado un webhook que no respondía desde hace días."
        pt "Um webhook foi desligado, porque não respondia há dias."
        fr "Un webhook a été coupé : il ne répondait plus depuis des jours."
    }
    WebhookEnded {
        en "A webhook was turned off: the role or key that it was made with has ended."
        de "Ein Webhook wurde abgeschaltet: Seine Rolle oder sein Schlüssel gilt nicht mehr."
        es "Se ha apagado un webhook: ya no vale el rol o la clave con que se creó."
        pt "Um webhook foi desligado: já não vale o papel ou a chave com que foi criado."
        fr "Un webhook a été coupé : le rôle ou la clé qui l'a créé n'est plus valable."
    }
    OrderMessage {
        en "You have a new message about order {number}."
        de "Sie haben eine neue Nachricht zu Bestellung {number}."
        es "Tiene un mensaje nuevo sobre el pedido {number}."
        pt "Tem uma nova mensagem sobre a encomenda {number}."
        fr "Vous avez un nouveau message pour la commande {number}."
    }
    CourierMessage {
        en "New message about delivery {number}."
        de "Neue Nachricht zu Lieferung {number}."
        es "Mensaje nuevo sobre la entrega {number}."
        pt "Nova mensagem sobre a entrega {number}."
        fr "Nouveau message pour la livraison {number}."
    }
    OperatorsMessage {
        en "A message in order {number} waits for an answer."
        de "Eine Nachricht in Bestellung {number} wartet auf Antwort."
        es "Un mensaje del pedido {number} espera respuesta."
        pt "Uma mensagem da encomenda {number} aguarda resposta."
        fr "Un message de la commande {number} attend une réponse."
    }
    CourierChanged {
        en "Delivery {number} has changed. Please check it in the app."
        de "Lieferung {number} hat sich geändert. Bitte in der App nachsehen."
        es "La entrega {number} ha cambiado. Revísela en la app."
        pt "A entrega {number} mudou. Veja na app."
        fr "La livraison {number} a changé. Voyez dans l'appli."
    }
    KitchenChanged {
        en "Order {number} has a change. Please look at it."
        de "Bestellung {number} hat eine Änderung. Bitte ansehen."
        es "El pedido {number} tiene un cambio. Revíselo."
        pt "A encomenda {number} tem uma alteração. Veja-a."
        fr "La commande {number} a une modification. Merci de la regarder."
    }
    OrderChanged {
        en "Order {number} was changed."
        de "Bestellung {number} wurde geändert."
        es "El pedido {number} se ha modificado."
        pt "A encomenda {number} foi alterada."
        fr "La commande {number} a été modifiée."
    }
    AdditionRefused {
        en "{restaurant} cannot add the dishes to order {number}."
        de "{restaurant} kann Bestellung {number} nicht mehr ergänzen."
        es "{restaurant} no puede añadir los platos al pedido {number}."
        pt "{restaurant} não pode juntar os pratos à encomenda {number}."
        fr "{restaurant} ne peut pas compléter la commande {number}."
    }
    OrderUnderWay {
        en "Order {number} is still on its way. It was reported as delivered by mistake."
        de "Bestellung {number} ist noch unterwegs. Sie wurde zu früh als zugestellt gemeldet."
        es "El pedido {number} sigue en camino. Se marcó como entregado por error."
        pt "A encomenda {number} ainda está a caminho. Foi dada como entregue por engano."
        fr "La commande {number} est encore en route. Elle a été dite livrée par erreur."
    }
    GuestPay {
        en "{restaurant}: please pay {amount} for order {number} here:"
        de "{restaurant}: Bitte {amount} für Bestellung {number} hier bezahlen:"
        es "{restaurant}: pague {amount} del pedido {number} en:"
        pt "{restaurant}: pague {amount} da encomenda {number} aqui:"
        fr "{restaurant} : payez {amount} pour la commande {number} ici :"
    }
    GuestAccepted {
        en "Order {number} is accepted:"
        de "Bestellung {number} ist angenommen:"
        es "Pedido {number} aceptado:"
        pt "Encomenda {number} aceite:"
        fr "Commande {number} acceptée :"
    }
    GuestUnderWay {
        en "Delivery {number} is on its way:"
        de "Lieferung {number} ist unterwegs:"
        es "La entrega {number} va de camino:"
        pt "A entrega {number} vai a caminho:"
        fr "Livraison {number} en route :"
    }
    GuestEnded {
        en "Your order {number} by telephone was cancelled."
        de "Ihre telefonische Bestellung {number} wurde storniert."
        es "Su pedido {number} por teléfono se ha cancelado."
        pt "A sua encomenda {number} por telefone foi cancelada."
        fr "Votre commande {number} par téléphone est annulée."
    }
    KitchenOverdue {
        en "Has order {number} arrived? Please report it."
        de "Ist Bestellung {number} angekommen? Bitte melden."
        es "¿Ha llegado el pedido {number}? Confírmelo."
        pt "A encomenda {number} já chegou? Confirme, por favor."
        fr "La commande {number} est-elle arrivée ? Merci de le signaler."
    }
    VoucherGiven {
        en "You have a voucher for {amount}. You find it at your next checkout."
        de "Sie haben einen Gutschein über {amount}. Sie finden ihn beim nächsten Bezahlen."
        es "Tiene un vale de {amount}. Lo verá al pagar su próximo pedido."
        pt "Tem um vale de {amount}. Vai encontrá-lo ao pagar a próxima encomenda."
        fr "Vous avez un bon de {amount}. Vous le trouverez au prochain paiement."
    }
    DecisionMade {
        en "{decision}. You can read why and ask for a review."
        de "{decision}. Lesen Sie den Grund; eine Prüfung ist möglich."
        es "{decision}. Puede leer el motivo y pedir una revisión."
        pt "{decision}. Pode ler o motivo e pedir uma revisão."
        fr "{decision}. Lisez le motif ; un réexamen est possible."
    }
    DecisionAnswered {
        en "We have reviewed your case. Please read the outcome."
        de "Wir haben Ihren Fall geprüft. Bitte lesen Sie das Ergebnis."
        es "Hemos revisado su caso. Lea el resultado."
        pt "Analisámos o seu caso. Leia o resultado."
        fr "Nous avons examiné votre dossier. Lisez le résultat."
    }
    KitchenCommission {
        en "The commission of {restaurant} changes to {rate}. Start: {time}."
        de "Die Provision für {restaurant} ändert sich auf {rate}. Beginn: {time}."
        es "La comisión de {restaurant} cambia a {rate}. Inicio: {time}."
        pt "A comissão de {restaurant} muda para {rate}. Início: {time}."
        fr "La commission de {restaurant} passe à {rate}. Début : {time}."
    }
    StandingFailed {
        en "{restaurant}: a standing delivery was not booked. Please open the app."
        de "{restaurant}: Eine feste Lieferung wurde nicht gebucht. Bitte App öffnen."
        es "{restaurant}: una entrega fija no se ha reservado. Abra la app."
        pt "{restaurant}: uma entrega fixa não foi reservada. Abra a app."
        fr "{restaurant} : une livraison régulière n'est pas réservée. Ouvrez l'appli."
    }
    InvoiceOverdue {
        en "{restaurant}: {amount} from your invoices is overdue. Please transfer it."
        de "{restaurant}: {amount} aus Ihren Rechnungen sind überfällig. Bitte überweisen."
        es "{restaurant}: tiene {amount} de facturas vencidas. Haga la transferencia."
        pt "{restaurant}: tem {amount} de faturas em atraso. Faça a transferência."
        fr "{restaurant} : {amount} de factures sont en retard. Merci de les régler."
    }
    ChangeProposed {
        en "Support proposes to change order {number}, for {amount} in all. Please answer."
        de "Der Support möchte Bestellung {number} ändern, für {amount}. Bitte antworten."
        es "Soporte propone cambiar el pedido {number}, por {amount} en total. Responda."
        pt "O apoio propõe alterar a encomenda {number}, por {amount} no total. Responda na app."
        fr "L'assistance veut modifier la commande {number}, pour {amount} en tout. Répondez."
    }
    CourierCash {
        en "Order {number} costs more now. Collect {amount} in cash."
        de "Bestellung {number} kostet jetzt mehr. Bitte {amount} bar kassieren."
        es "El pedido {number} cuesta más ahora. Cobre {amount} en efectivo."
        pt "A encomenda {number} custa agora mais. Cobre {amount} em dinheiro."
        fr "La commande {number} coûte plus cher. Encaissez {amount} en espèces."
    }
    OperatorsDecision {
        en "A decision about a person waits for you in the desk."
        de "Eine Entscheidung über eine Person wartet auf Sie."
        es "Una decisión sobre una persona espera su respuesta."
        pt "Uma decisão sobre uma pessoa aguarda a sua resposta."
        fr "Une décision sur une personne attend votre réponse."
    }
}
