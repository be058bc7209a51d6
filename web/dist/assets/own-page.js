var[e,t]=[`#000000`,`#ffffff`],n=e=>[1,3,5].map(t=>Number.parseInt(e.slice(t,t+2),16)),r=(e,t,r)=>{let i=n(t);return`#${n(e).map((e,t)=>Math.round(e+((i[t]??0)-e)*r)).map(e=>e.toString(16).padStart(2,`0`)).join(``)}`},i=e=>{let[t=0,r=0,i=0]=n(e).map(e=>e/255).map(e=>e<=.04045?e/12.92:((e+.055)/1.055)**2.4);return .2126*t+.7152*r+.0722*i},a=(e,t)=>{let n=(i(e)+.05)/(i(t)+.05);return Math.max(n,1/n)},o=(e,t,n)=>{for(let i=0;i<1;i+=.02){let o=r(e,t,i);if(n.every(e=>a(o,e)>=5))return o}return t},s=n=>{let i=[r(n,t,.88),r(n,`#121518`,.84)],a=o(n,e,[`#efeae1`,i[0]]),s=o(n,t,[`#232a2f`,i[1]]);return{"--act":[a,s],"--act-deep":[r(a,e,.25),r(s,t,.25)],"--on-act":[t,r(n,e,.9)],"--act-soft":i}},c=/cod|sardines|fish|octopus|prawns|mussels|chicken|steak|sausage|paella|ramen|sushi|poke|caldo|sandwich|skewers/,l=e=>{let t=e.split(/\s/).map(e=>e.replace(/\$?$/,`(?:e?s|e|n)?\\b$&`));return RegExp(`\\b(?:${t.join(`|`).replaceAll(`*`,`\\w*`).replaceAll(`_`,` `)})`)},u=e=>{let t=e.split(`
`).map(e=>{let[t,n=``]=e.split(`: `);return{name:t,pattern:l(n)}});return e=>t.find(({pattern:t})=>t.test(e))?.name},[d,f,p]=[u(`pizza: *pizza margherita
burger: *burger ^hamburguer ^hamburguesa
francesinha: francesinha
hotdog: hot_?dog ^cachorro ^cachorrinho ^perrito
sandwich: *sandwich ^sande ^sanduiche ^bocadillo ^bocata ^bifana panini banh_mi
wrap: wrap burrito durum doner shawarma
tacos: taco
poke: poke
sushi: sushi nigiri *maki sashimi california_roll
ramen: ramen tantanmen
caldo: caldo_verde
soup: soup$ *suppe$ ^sopa ^soupe ^potage ^veloute ^canja gazpacho minestrone
fruit: fruit_salad obstsalat ^salada_de_fruta ^salade_de_fruit ^ensalada_de_fruta ^fruta ^fruit$
salad: salad$ *salat$ ^salada ^salade ^ensalada ^insalata
noodles: noodle$ udon *soba pad_thai chow_mein
pasta: pasta$ spaghetti ^esparguete ^espagueti tagliatelle linguine fettuccine penne
curry: *curry$ ^curry ^caril korma tikka_masala vindaloo rogan_josh butter_chicken
paella: paella ^arroz_de_marisco seafood_rice
rice: rice$ ^reis$ bratreis ^arroz ^riz *risotto biryani
stew: stew$ *eintopf *gulasch goulash ^feijoada ^fabada ^guiso ^estofado ^cozido ^cocido ^ragout
tagine: tagine tajine
dumplings: dumpling gyoza dim_sum momo
rolls: spring_roll fruhlingsrolle ^rollito ^nem
croquettes: croquett?e ^croqueta *krokette codfish_cake ^(bolinhos?|pasteis|pastel)_de_bacalhau
pasties: empanadilla empanada ^rissol ^rissois
mezze: falafel hummus houmous mezze
skewers: skewer *spiess ^espetada ^brocheta ^brochette souvlaki
schnitzel: *schnitzel ^cachopo
fries: fries$ ^pommes$ ^(pommes_)?frites ^[bp]atatas?_frita
omelette: omelett?e? ^tortilla$ ^tortilla_(de_patata|espanola)
nata: ^paste(l|is)_de_nata custard_tart
ice: ice_cream$ ^gelado ^helado ^glace gelato sorbet ^eis$ eisbecher (vanille|schoko|erdbeer)eis
chocolate: chocolate_cake brownie schoko*kuchen ^(bolo|tarta|gateau)_de_chocolate?
cake: cake$ cheesecake *kuchen$ *torte$ ^bolo ^tarta ^gateau
pudding: ^pudim ^flan creme_caramel
pancakes: pancake$ ^panqueca ^tortita
waffle: waffle$ *waffel$ ^gofre ^gaufre
donut: donut doughnut
cookies: cookie$ *keks$ ^bolacha ^galleta
croissant: *croissant
shake: *shake$ ^batido smoothie
lemonade: lemonade$ ^limonada *limonade$
juice: juice$ *saft$ ^sumo_(de|natural) ^sumo$ ^zumo ^jus
cola: cola$ cola_(zero|light) coke$ pepsi
water: water$ ^wasser$ (mineral|tafel|stilles_)wasser ^agua ^eau
beer: beer$ *bier$ lager$ pils$ ipa$ ^cerveja ^cerveza ^biere super_bock
whitewine: white_wine$ weisswein$ ^vinho_(branco|verde) ^vino_blanco ^vin_blanc
wine: wine$ ^wein$ (rot|haus|port)wein$ ^vinho ^vino ^vin
cocktail: ^cocktail$ mojito caipirinha negroni
latte: cappuccino$ ^latte$ latte_macchiato caffe_latte milchkaffee flat_white ^galao ^meia_de_leite
coffee: coffee$ *kaffee$ espresso$ ^cafe ^cimbalino ^americano$
tea: tea$ ^tee$ (gruner_|schwarzer_|krauter|minz)tee ^(cha|te|the)$ ^(cha|te|the)_(verde|vert|preto|negro|noir|de)`),u(`cod: cod$ codfish$ ^bacalhau ^bacalao ^morue ^cabillaud kabeljau$
sardines: sardine$ ^sardines ^sardinha ^sardina
fish: fish$ bream$ bass$ hake$ trout$ ^fisch$ forelle$ ^peixe ^pescad[oa] ^poisson ^dou?rad[ae] ^robalo ^lubina ^merluza
octopus: octopus$ oktopus$ ^polvo ^pulpo ^poulpe
prawns: prawn$ shrimp$ *garnele$ ^gamba ^camarao ^camaroes ^crevette
mussels: mussel$ miesmuschel$ ^mexilhao ^mexilhoes ^mejillon ^moule
chicken: chicken$ wings$ *hahnchen$ ^frango ^pollo ^poulet
steak: ^steak$ (beef|rump|rinder|sirloin|fillet)_?steak rib_?eye entrecote? ^bife$ ^bitoque ^picanha ^chuleton
sausage: sausage$ (brat|curry|bock)wurst$ ^salsicha ^salchicha ^saucisse
eggs: fried_egg$ spiegelei(er)? ^ovos?_estrelado ^huevos?_frito
vegetables: vegetables$ *gemuse$ ^legumes ^verduras
olives: olive$ ^azeitona ^aceituna
cheese: ^cheese$ cheese_(board|plate) kaseplatte ^(tabua_de_)?queijo ^(tabla_de_)?queso ^fromage$
bread: bread$ *brot$ ^pao$ ^pan$ ^pain$ ^broa ^pao_de_alho ^pan_de_ajo`),l(`(fish|crab|rice|potato)_cake (flamm|pfann|zwiebel|reibe|leb)kuchen bolo_do_caco
arroz_(doce|con_leche) riz_au_lait sticky_rice (ginger|root)_beer (iced?|bubble)_(tea|coffee|latte)
eau_de_vie pain_aux? (russian|potato|octopus|egg)_salad (kartoffel|wurst|nudel)salat cerveza_de_jengibre
salada_(russa|de_polvo) banana_bread kimchi_pancake burrito_bowl doner_(plate|teller) pizzabro*`)],m=e=>e.toLowerCase().normalize(`NFD`).replace(/\p{M}/gu,``).replaceAll(`ß`,`ss`).replace(/\d[\d.,]*\s?([cm]?l\b|k?g\b|x\b|pcs\b)?/g,` `).replace(/[,(].*/,``).replace(/[&+]/g,` and `).replace(/\P{L}+/gu,` `).trim(),h=/ (with|without|in|on|of|mit|ohne|auf|co[mn]|sem|sin|e[mn]|avec|sans|a[lou]?|aux) .*/,g=/ (and|und|e|y|et) /,_=/^(pizza|burger|sandwich|wrap|tacos|sushi|soup|salad|pasta|curry|ice|beer|cocktail)$/,v=(e,{category:t=``,isVegetarian:n}={})=>{let r=m(e),i=r.replace(h,``);if(p.test(r)||/\b(\w*sauce|\w*sosse|molho|salsa|dip)\b/.test(i))return;let[a=``,o]=i.split(g),s=/^\p{L}+$/u.test(t)?d(m(t))?.match(_)?.[0]:void 0,l=o&&d(i)?.match(/pizza|burger|sandwich|wrap|soup/)?.[0],u=d(a)??l??s??(o?void 0:f(i));return(n||/\b(vegan|veget[ae]ri|veggie|tofu|seitan)/.test(r))&&c.test(u??``)?void 0:u},y=`vegan vegetarian organic: vegetables salad mezze: soup fruit juice bread
salad healthy: salad poke: juice fruit soup
portuguese madeiran azorean: sardines cod caldo chicken francesinha: nata olives bread croquettes
francesinha: francesinha: fries olives croquettes
spanish andalusian catalan: paella omelette prawns: olives croquettes cheese
tapas basque: croquettes omelette prawns: olives cheese bread
galician: octopus mussels: pasties bread cheese
seafood: prawns mussels octopus: fish bread salad
fish scandinavian: fish sardines: salad bread soup
fish_and_chips: fish: fries lemonade
peruvian: fish skewers: rice lemonade salad
mediterranean greek: salad skewers fish: olives bread cheese
pizza: pizza: salad olives cola lemonade
italian: pasta pizza: salad olives cheese bread
pasta: pasta: salad cheese bread
french bistro: cheese steak mussels: bread croissant soup
swiss dutch: cheese: bread soup chocolate
belgian: mussels waffle: fries chocolate
german bavarian sausage: sausage: schnitzel bread salad
austrian: schnitzel: chocolate salad soup
british irish: stew eggs: tea fries pasties
eastern_european polish russian ukrainian czech slovak hungarian romanian georgian asturian: stew soup: bread pasties salad
burger: burger: fries cola shake salad
american australian: hotdog burger: fries shake donut
fast_food snack fries: fries burger sandwich: cola lemonade
hot_dog: hotdog: fries cola
sandwich deli bagel: sandwich: juice salad latte soup
chicken: chicken: fries rice salad
steak_house argentinian: steak: fries salad pasties
grill: skewers steak chicken: fries salad bread
brazilian: steak stew skewers: rice pasties lemonade
mexican tex_mex: tacos wrap: rice lemonade salad
latin_american chilean colombian venezuelan cuban caribbean: pasties stew: rice fruit juice
kebab: wrap skewers: fries salad mezze
turkish persian afghan balkan albanian bulgarian croatian armenian azerbaijani uzbek: skewers: rice salad tea bread
middle_eastern arab lebanese syrian israeli jewish egyptian falafel: mezze wrap: olives salad tea
moroccan algerian tunisian north_african: tagine: olives tea bread
african angolan cape_verdean mozambican ethiopian eritrean: stew chicken: rice vegetables fruit
indian pakistani nepalese bangladeshi srilankan curry: curry: rice pasties tea vegetables
sushi: sushi: dumplings tea poke rolls
japanese: ramen sushi: dumplings tea rice
ramen: ramen: dumplings tea rice
chinese taiwanese tibetan dumplings: dumplings noodles: rolls rice tea
asian noodle korean filipino: noodles rice: dumplings rolls tea
thai indonesian malaysian: noodles curry: rolls rice skewers
vietnamese: rolls noodles: rice tea salad
poke hawaiian: poke: fruit juice lemonade
soup: soup: bread salad
cafe: latte coffee croissant cake sandwich: cookies juice tea chocolate
tea: tea: cookies cake croissant
breakfast brunch: eggs pancakes: latte juice croissant fruit
bakery: bread croissant: cookies latte
pastry: croissant nata cake: coffee cookies
cake dessert: cake chocolate pudding: latte cookies
chocolate: chocolate: cookies latte
donut: donut: latte shake
pancake crepe: pancakes: fruit latte ice
waffle: waffle: fruit latte ice
ice_cream: ice: waffle shake fruit
juice drinks bubble_tea: juice lemonade shake: fruit
pub: beer: fries burger olives
wine_bar: wine: cheese olives bread
regional traditional: stew soup: bread salad cheese`.split(`
`).map(e=>e.split(`: `).map(e=>e.split(` `))),b=[[],[`cloche`,`soup`,`salad`,`rice`,`stew`,`vegetables`],[`bread`,`lemonade`,`pudding`]],x=e=>y.find(([t])=>t?.includes(e)),S=e=>{let t=0;for(let n of e)t=Math.imul(t^t>>>15^n.charCodeAt(0),0x9e3779b1);return t>>>12},C=(e,t)=>{let n=e.map(x),[,r=[],i=[]]=(n.includes(y[0])?y[0]:n.find(Boolean))??b,a=e=>e.toSorted((e,n)=>S(e+t)-S(n+t)),[o=`cloche`,...s]=a(r);return{drawings:[o,...a([...s.slice(0,1),...i]).slice(0,2)],seed:t}},w=`/assets/HASH/drawn-`,[T,E,D]=[8,4,3],O=(e,t)=>{let{drawings:n,seed:r}=typeof e==`string`?{drawings:[e],seed:e}:e,i=(e,t)=>`${e}-${S(e+r)%t}`,a=n.length>1?`laid ${i(`cloth`,E)} ${i(`laid`,D)}`:``;return{look:`picture drawn size-${t} ${i(`tint`,T)} ${a}`,files:n.map(e=>`${w}${e}.svg`)}},k=(e,t,n)=>{if(!t||e.querySelector(`img`))return;let{look:r,files:i}=O(t,n),a=Object.assign(document.createElement(`span`),{className:r});for(let e of i)a.append(Object.assign(new Image,{loading:`lazy`,alt:``,src:e}));e.append(a)},{colour:A}=document.body.dataset;for(let[e,t]of Object.entries(A?s(A):{}))document.documentElement.style.setProperty(e,`light-dark(${t})`);for(let e of document.querySelectorAll(`[data-cuisines]`))k(e,C(e.dataset.cuisines?.split(`,`)??[],e.id),`card`);for(let e of document.querySelectorAll(`.dishes li`)){let t={category:e.closest(`section`)?.querySelector(`h2`)?.textContent,isVegetarian:`meatless`in e.dataset};k(e,v(e.querySelector(`h3`)?.textContent??``,t),`plain`)}