//! Texts of directions in the languages of fd's messages. `{road}` is a name or a kind of road with
//! its article, `{exit}` an ordinal number and `{next}` a whole instruction.

use std::array::from_fn;

/// All texts of one language.
#[derive(Debug)]
pub(crate) struct Texts<Text = &'static str> {
    /// BCP 47 tag.
    pub tag: Text,
    pub decimal_mark: Text,
    pub depart: Text,
    /// Instruction for the departure without a road name, for routes estimated as a straight line.
    pub head: Text,
    /// Names of the eight compass directions, clockwise from north.
    pub compass: [Text; 8],
    pub turn: Text,
    pub stay: Text,
    pub end_of_road: Text,
    /// Instructions for slight, plain and sharp turns, each to the right and to the left.
    pub turns: [[Text; 2]; 3],
    pub straight: Text,
    pub u_turn: Text,
    pub merge: Text,
    pub on_ramp: Text,
    pub off_ramp: Text,
    pub fork: Text,
    pub roundabout: Text,
    pub enter_roundabout: Text,
    pub exit_roundabout: Text,
    /// Ordinal words for the first five exits of a roundabout. Later exits use `later_exit`.
    pub exits: [Text; 5],
    pub later_exit: Text,
    pub ferry: Text,
    pub push: Text,
    pub arrive: Text,
    pub arrive_soon: Text,
    pub destination: Text,
    pub ahead: Text,
    /// Texts for distances in metres, kilometres, feet and miles.
    pub units: [Text; 4],
    /// Texts for distances of exactly one kilometre and one mile.
    pub single_units: [Text; 2],
    /// Words for a road without a name: one for each `RoadClass` in its order, then one for a ramp.
    pub classes: [Text; 11],
}

impl Texts {
    /// Converts each text but the tag, with its name in language packs.
    pub(crate) fn map(
        &self,
        mut convert: impl FnMut(String, &'static str) -> String,
    ) -> Texts<String> {
        let mut one = |name: &str, text| convert(format!("direction.{name}"), text);
        macro_rules! converted {
            ($($text:ident)*; $($list:ident)*) => {
                Texts {
                    tag: self.tag.to_owned(),
                    turns: from_fn(|a| {
                        from_fn(|b| one(&format!("turns_{a}_{b}"), self.turns[a][b]))
                    }),
                    $($text: one(stringify!($text), self.$text),)*
                    $($list: from_fn(|at| {
                        one(&format!("{}_{at}", stringify!($list)), self.$list[at])
                    }),)*
                }
            };
        }
        converted! {
            decimal_mark depart head turn stay end_of_road straight u_turn merge on_ramp
            off_ramp fork roundabout enter_roundabout exit_roundabout later_exit ferry push
            arrive arrive_soon destination ahead;
            compass exits units single_units classes
        }
    }
}

/// Texts of directions in all languages. The first is used if the requested language is missing.
pub(crate) const LANGUAGES: [&Texts; 5] = [&EN, &DE, &ES, &PT, &FR];

const EN: Texts = Texts {
    tag: "en",
    decimal_mark: ".",
    depart: "Head {compass} on {road}",
    head: "Head {compass}",
    compass: [
        "north",
        "north-east",
        "east",
        "south-east",
        "south",
        "south-west",
        "west",
        "north-west",
    ],
    turn: "Turn {side} onto {road}",
    stay: "Turn {side} to stay on {road}",
    end_of_road: "At the end of the road, turn {side} onto {road}",
    turns: [
        ["slightly right", "slightly left"],
        ["right", "left"],
        ["sharply right", "sharply left"],
    ],
    straight: "Continue onto {road}",
    u_turn: "Turn around",
    merge: "Merge onto {road}",
    on_ramp: "Take the ramp",
    off_ramp: "Take the exit on the {side}",
    fork: "Keep {side} onto {road}",
    roundabout: "At the roundabout, take the {exit} exit onto {road}",
    enter_roundabout: "Enter the roundabout",
    exit_roundabout: "Leave the roundabout onto {road}",
    exits: ["first", "second", "third", "fourth", "fifth"],
    later_exit: "{number}th",
    ferry: "Take the ferry",
    push: "{next} and push your bicycle",
    arrive: "You have arrived",
    arrive_soon: "You will arrive",
    destination: "Destination",
    ahead: "In {distance}, {next}",
    units: ["metres", "kilometres", "feet", "miles"],
    single_units: ["one kilometre", "one mile"],
    classes: [
        "the motorway",
        "the expressway",
        "the main road",
        "the street",
        "the access road",
        "the track",
        "the cycle path",
        "the footpath",
        "the steps",
        "the ferry",
        "the ramp",
    ],
};

const DE: Texts = Texts {
    tag: "de",
    decimal_mark: ",",
    depart: "Nehmen Sie {road} Richtung {compass}",
    head: "Starten Sie Richtung {compass}",
    compass: [
        "Norden",
        "Nordosten",
        "Osten",
        "Südosten",
        "Süden",
        "Südwesten",
        "Westen",
        "Nordwesten",
    ],
    turn: "Biegen Sie {side} ab auf {road}",
    stay: "Biegen Sie {side} ab, weiter auf {road}",
    end_of_road: "Biegen Sie am Ende der Straße {side} ab auf {road}",
    turns: [
        ["leicht rechts", "leicht links"],
        ["rechts", "links"],
        ["scharf rechts", "scharf links"],
    ],
    straight: "Weiter geradeaus auf {road}",
    u_turn: "Wenden Sie",
    merge: "Fahren Sie auf {road} auf",
    on_ramp: "Nehmen Sie die Auffahrt",
    off_ramp: "Nehmen Sie die Ausfahrt {side}",
    fork: "Halten Sie sich {side} auf {road}",
    roundabout: "Nehmen Sie im Kreisverkehr die {exit} Ausfahrt auf {road}",
    enter_roundabout: "Weiter in den Kreisverkehr",
    exit_roundabout: "Verlassen Sie den Kreisverkehr auf {road}",
    exits: ["erste", "zweite", "dritte", "vierte", "fünfte"],
    later_exit: "{number}.",
    ferry: "Nehmen Sie die Fähre",
    push: "{next} und schieben Sie das Fahrrad",
    arrive: "Sie haben Ihr Ziel erreicht",
    arrive_soon: "Erreichen Sie Ihr Ziel",
    destination: "Ziel",
    ahead: "In {distance} {next}",
    units: ["Metern", "Kilometern", "Fuß", "Meilen"],
    single_units: ["einem Kilometer", "einer Meile"],
    classes: [
        "die Autobahn",
        "die Schnellstraße",
        "die Hauptstraße",
        "die Straße",
        "die Zufahrt",
        "den Feldweg",
        "den Radweg",
        "den Fußweg",
        "die Treppe",
        "die Fähre",
        "die Rampe",
    ],
};

const ES: Texts = Texts {
    tag: "es",
    decimal_mark: ",",
    depart: "Tome {road} hacia el {compass}",
    head: "Diríjase hacia el {compass}",
    compass: ["norte", "noreste", "este", "sureste", "sur", "suroeste", "oeste", "noroeste"],
    turn: "Gire {side} hacia {road}",
    stay: "Gire {side} para seguir por {road}",
    end_of_road: "Al final de la calle, gire {side} hacia {road}",
    turns: [
        ["ligeramente a la derecha", "ligeramente a la izquierda"],
        ["a la derecha", "a la izquierda"],
        ["bruscamente a la derecha", "bruscamente a la izquierda"],
    ],
    straight: "Continúe por {road}",
    u_turn: "Dé la vuelta",
    merge: "Incorpórese y siga por {road}",
    on_ramp: "Tome el acceso",
    off_ramp: "Tome la salida {side}",
    fork: "Manténgase {side} hacia {road}",
    roundabout: "En la rotonda, tome la {exit} salida hacia {road}",
    enter_roundabout: "Entre en la rotonda",
    exit_roundabout: "Salga de la rotonda hacia {road}",
    exits: ["primera", "segunda", "tercera", "cuarta", "quinta"],
    later_exit: "{number}.ª",
    ferry: "Tome el ferri",
    push: "{next} y lleve la bicicleta a pie",
    arrive: "Ha llegado a su destino",
    arrive_soon: "Llegará a su destino",
    destination: "Destino",
    ahead: "En {distance}, {next}",
    units: ["metros", "kilómetros", "pies", "millas"],
    single_units: ["un kilómetro", "una milla"],
    classes: [
        "la autopista",
        "la vía rápida",
        "la vía principal",
        "la calle",
        "la vía de servicio",
        "el camino",
        "el carril bici",
        "la vía peatonal",
        "las escaleras",
        "el ferri",
        "el ramal",
    ],
};

const PT: Texts = Texts {
    tag: "pt",
    decimal_mark: ",",
    depart: "Tome {road} para {compass}",
    head: "Siga para {compass}",
    compass: ["norte", "nordeste", "leste", "sudeste", "sul", "sudoeste", "oeste", "noroeste"],
    turn: "Vire {side} para {road}",
    stay: "Vire {side} para continuar em {road}",
    end_of_road: "No fim da rua, vire {side} para {road}",
    turns: [
        ["ligeiramente à direita", "ligeiramente à esquerda"],
        ["à direita", "à esquerda"],
        ["acentuadamente à direita", "acentuadamente à esquerda"],
    ],
    straight: "Continue em frente para {road}",
    u_turn: "Inverta a marcha",
    merge: "Entre para {road}",
    on_ramp: "Tome o acesso",
    off_ramp: "Tome a saída {side}",
    fork: "Mantenha-se {side} para {road}",
    roundabout: "Na rotunda, tome a {exit} saída para {road}",
    enter_roundabout: "Entre na rotunda",
    exit_roundabout: "Saia da rotunda para {road}",
    exits: ["primeira", "segunda", "terceira", "quarta", "quinta"],
    later_exit: "{number}.ª",
    ferry: "Apanhe o barco",
    push: "{next} e leve a bicicleta à mão",
    arrive: "Chegou ao destino",
    arrive_soon: "Chega ao destino",
    destination: "Destino",
    ahead: "Dentro de {distance}, {next}",
    units: ["metros", "quilómetros", "pés", "milhas"],
    single_units: ["um quilómetro", "uma milha"],
    classes: [
        "a autoestrada",
        "a via rápida",
        "a estrada principal",
        "a rua",
        "a via de serviço",
        "o caminho",
        "a ciclovia",
        "a via pedonal",
        "as escadas",
        "o barco",
        "o acesso",
    ],
};

const FR: Texts = Texts {
    tag: "fr",
    decimal_mark: ",",
    depart: "Prenez {road} en direction {compass}",
    head: "Partez en direction {compass}",
    compass: [
        "du nord",
        "du nord-est",
        "de l'est",
        "du sud-est",
        "du sud",
        "du sud-ouest",
        "de l'ouest",
        "du nord-ouest",
    ],
    turn: "Tournez {side} sur {road}",
    stay: "Tournez {side} pour rester sur {road}",
    end_of_road: "Au bout de la rue, tournez {side} sur {road}",
    turns: [
        ["légèrement à droite", "légèrement à gauche"],
        ["à droite", "à gauche"],
        ["franchement à droite", "franchement à gauche"],
    ],
    straight: "Continuez sur {road}",
    u_turn: "Faites demi-tour",
    merge: "Rejoignez {road}",
    on_ramp: "Prenez la bretelle",
    off_ramp: "Prenez la sortie {side}",
    fork: "Restez {side} sur {road}",
    roundabout: "Au rond-point, prenez la {exit} sortie sur {road}",
    enter_roundabout: "Entrez dans le rond-point",
    exit_roundabout: "Quittez le rond-point sur {road}",
    exits: ["première", "deuxième", "troisième", "quatrième", "cinquième"],
    later_exit: "{number}e",
    ferry: "Prenez le bac",
    push: "{next} et poussez votre vélo",
    arrive: "Vous êtes à destination",
    arrive_soon: "Vous serez à destination",
    destination: "Destination",
    ahead: "Dans {distance}, {next}",
    units: ["mètres", "kilomètres", "pieds", "miles"],
    single_units: ["un kilomètre", "un mile"],
    classes: [
        "l'autoroute",
        "la voie rapide",
        "la route principale",
        "la rue",
        "la voie de desserte",
        "le chemin",
        "la piste cyclable",
        "la voie piétonne",
        "l'escalier",
        "le bac",
        "la bretelle",
    ],
};
