// Written by `npm run schema` from the OpenAPI document of a node. Do not edit.

/** Live events of a request that never ends. */
export type EventStream = { readonly stream: unique symbol };

/** A value that a later release has added. */
export type Later = string & {};

type None = Record<string, never>;

export type Action = "warn" | "limit" | "pause" | "hide" | "clear";
export type ActionRequest = {
  action: Action;
  reason: string;
  until?: Time | null;
};
export type AddNodeRequest = {
  http_addr: string;
  id: number;
  raft_addr: string;
  standby?: boolean;
};
export type Addition = {
  lines: ReceiptLine[];
  revision: number;
  state: AdditionState;
};
export type AdditionAnswer = {
  accept: boolean;
  revision: number;
};
export type AdditionRequest = {
  basket: BasketLine[];
  expected_total?: number | null;
  payment?: Payment | null;
};
export type AdditionState = "asked" | "accepted" | "refused";
export type Address = {
  door_note?: string | null;
  lines: string;
  point: Point;
};
export type AddressRequest = {
  door_note?: string | null;
  label?: string | null;
  lines: string;
  point: Point;
};
export type AdjustmentRequest = {
  amount: number;
  payee: string;
  reason: string;
};
export type AdminCancelRequest = {
  explanation?: string | null;
  fault?: Fault | null;
  reason: CancelReason;
};
export type AlcoholWords = {
  named: boolean;
};
export type AlertPhone = {
  phone_ends?: string | null;
};
export type AlertPhoneRequest = {
  phone?: string | null;
};
export type AlertStep = "push" | "sms" | "call" | "operators";
export type Allergen = "gluten" | "crustaceans" | "eggs" | "fish" | "peanuts" | "soybeans" | "milk" | "nuts" | "celery" | "mustard" | "sesame" | "sulphites" | "lupin" | "molluscs";
export type AllergenWarning = {
  allergens_stated: boolean;
  dish_id: string;
  new_allergens: Allergen[];
  title: string;
};
export type AnswerClaimRequest = {
  accept: boolean;
  text?: string | null;
};
export type AnswerRequest = {
  answer: SubstitutionAnswer;
  revision?: number | null;
};
export type AppealRequest = {
  note: string;
  subject: string;
};
export type Archive = {
  account: Me;
  addresses?: SavedAddress[];
  ban?: ArchivedBan | null;
  bank_account?: BankAccountRequest | null;
  charged_orders: number;
  cities?: ArchivePart[];
  claims: Claim[];
  courier_rejection?: string | null;
  courier_work?: CourierWork | null;
  debt: Money;
  decisions?: DecisionView[];
  devices: ArchivedDevice[];
  favourites?: Favourites;
  format: number;
  home_account_id?: string | null;
  index: number;
  invoice_to?: InvoiceTo[];
  later_shifts?: NextShift[];
  made_at: Time;
  missing?: OtherCity[];
  next_shift?: NextShift | null;
  notifications: Notifications;
  order_messages?: OrderMessage[];
  orders: Order[];
  payment_methods?: SavedPaymentMethod[];
  ratings: ArchivedRating[];
  reviews?: ArchivedReview[];
  sessions?: Session[];
  shift_until?: Time | null;
  signed_up_at: Time;
  tax_details?: TaxDetails | null;
  vouchers?: Voucher[];
};
export type ArchivePart = {
  archive: Record<string, unknown>;
  city: OtherCity;
};
export type ArchivedBan = {
  at: Time;
  reason: string;
  until?: Time | null;
};
export type ArchivedDelivery = {
  at: Time;
  order_id: string;
  trail: TrailPoint[];
};
export type ArchivedDevice = {
  device_id: string;
  renewed_at: Time;
};
export type ArchivedRating = {
  courier?: number | null;
  order_id: string;
  rated_at: Time;
  restaurant?: number | null;
  text?: string | null;
};
export type ArchivedReview = {
  at: Time;
  by_person: boolean;
  decided_at?: Time | null;
  order_id: string;
  reason?: string | null;
  state: FraudCaseState;
  total: Money;
};
export type Arrival = {
  early: Time;
  from: Time;
  late: Time;
  likely: Time;
  to: Time;
  waits_for?: WaitsFor | null;
};
export type Assigned = {
  arrive_between?: EtaWindow | null;
  cash?: Money | null;
  conversation?: Conversation | null;
  delivery_id: string;
  distance_m: number;
  fence: number;
  is_request?: boolean;
  min_age?: number | null;
  number: string;
  order_id: string;
  pay?: Money | null;
  proof: ProofNeeded[];
  ready_at: Time;
  road_distance_m?: number | null;
  size?: number | null;
  state: DeliveryState;
  stops: Stop[];
};
export type Assignments = {
  city_paused_until?: Time | null;
  courier_id: string;
  deliveries: Assigned[];
  is_employed?: boolean;
  later_shifts?: NextShift[];
  next_shift?: NextShift | null;
  no_offers?: NoOffers | null;
  offers: Offer[];
  online: boolean;
  shift_until?: Time | null;
  wait_at?: WaitingPlace | null;
};
export type Attempt = {
  amount: Money;
  created_at: Time;
  customer_id: string;
  decline?: string | null;
  gateway_ref?: string | null;
  order_id: string;
  payment_id: string;
  refunded: Money;
  refunding: Money;
  state: PaymentState;
  tip_for?: TipFor | null;
  to_capture: Money;
  waiting_facts: number;
};
export type AuditEntry = {
  actor: string;
  at: Time;
  command: string;
  epoch?: number | null;
  hash: string;
  index: number;
  key_for?: string | null;
  key_id?: string | null;
  prev: string;
  proposal: string;
  reason?: string | null;
  reason_sealed?: string | null;
  reason_text?: string | null;
  request_id: string;
  session_id?: string | null;
  subject?: string | null;
  verdict: string;
};
export type AuditHead = {
  at: Time;
  city: number;
  hash: string;
  index: number;
};
export type Availability = {
  delivery?: boolean;
  extra_minutes?: number | null;
  mode: Mode;
  pickup?: boolean;
  until?: Time | null;
};
export type BTreeMap = Record<string, string>;
export type BackupStatus = {
  base?: number | null;
  base_at?: Time | null;
  configured: boolean;
  keys_at?: Time | null;
  making: boolean;
  needs_older_keys?: boolean | null;
  node_id: number;
  problem?: string | null;
  recovery_problem?: string | null;
  shipped?: number | null;
  shipped_at?: Time | null;
  test_problem?: string | null;
  tested_at?: Time | null;
  warnings?: string[];
};
export type BalanceRow = {
  amount: Money;
  entries: number;
  holder: string;
  name?: string | null;
};
export type Ban = {
  appeal?: string | null;
  banned_at: Time;
  by?: string | null;
  cancel_open: boolean;
  expires_at?: Time | null;
  home_city?: number | null;
  kind: BanKind;
  reason: string;
  subject: string;
};
export type BanKind = "account" | "restaurant" | "courier" | "device" | "card";
export type BanRequest = {
  account_id?: string | null;
  cancel_open?: boolean;
  card?: string | null;
  courier_id?: string | null;
  device?: string | null;
  everywhere?: boolean;
  expires_at?: Time | null;
  explanation?: string | null;
  reason: string;
  restaurant_id?: string | null;
};
export type BankAccountRequest = {
  bic?: string | null;
  holder: string;
  iban: string;
  initiator_id?: string | null;
};
export type BankAccountView = {
  holder: string;
  iban: string;
  initiator_id?: string | null;
};
export type BasketLine = {
  dish_id: string;
  if_unavailable?: IfUnavailable | null;
  none_of?: string[];
  note?: string | null;
  options?: BasketOption[];
  quantity?: number;
};
export type BasketOption = {
  option_id: string;
  quantity?: number;
};
export type BatchAnswer = {
  results: BatchResult[];
};
export type BatchEvent = {
  event_id: string;
  fence?: number | null;
  occurred_at: Time;
  order_id: string;
  proof?: Proof | null;
  reason?: FailReason | null;
  status: CourierStatus;
};
export type BatchRequest = {
  events: BatchEvent[];
};
export type BatchResult = {
  event_id: string;
  index?: number | null;
  problem?: Problem | null;
  status: number;
};
export type Bill = {
  callout: Money;
  courier_paid: boolean;
  customer_pays: Money;
  fault?: Fault | null;
  restaurant_paid: boolean;
};
export type Booked = {
  booking_id: string;
  left: Money;
};
export type BookedChange = {
  date: string;
  order_id: string;
  outcome: BookedOutcome;
  why?: string | null;
};
export type BookedOutcome = "changed" | "cancelled" | "kept";
export type BookingFailure = "credit" | "paused" | "restricted" | "undeliverable" | "missed" | "refused";
export type BoundaryChoice = {
  area_id?: number | null;
  geojson?: string | null;
  leave_restaurants_outside?: boolean;
  radius_m?: number | null;
};
export type BulkAnswer = {
  results: BulkResult[];
};
export type BulkItem = {
  op: "put_restaurant";
  profile: Profile;
  restaurant_id: string;
} | {
  menu: MenuInput;
  op: "put_menu";
  restaurant_id: string;
} | {
  closings?: ClosingRequest[] | null;
  keep_own?: boolean;
  menu: MenuInput;
  op: "put_restaurant_with_menu";
  profile: Profile;
  restaurant_id: string;
};
export type BulkRequest = {
  items: BulkItem[];
};
export type BulkResult = {
  index?: number | null;
  kept?: boolean;
  problem?: Problem | null;
  status: number;
};
export type CallerQuery = {
  phone: string;
};
export type CancelReason = "customer_changed_mind" | "wrong_address" | "too_slow" | "out_of_stock" | "restaurant_closed" | "no_courier" | "payment_failed" | "fraud" | "undeliverable" | "duplicate" | "operator";
export type CancelRequest = {
  reason: CancelReason;
};
export type Capacity = {
  dishes?: number | null;
  money?: number | null;
  orders?: number | null;
};
export type CarriedOrder = {
  address?: Address | null;
  cash?: Money | null;
  contactless: boolean;
  min_age: number;
  needs_pin: boolean;
  number: string;
  phone?: string | null;
  recipient?: string | null;
  restaurant_name: string;
  state: OrderState;
};
export type Case = {
  account_id: string;
  card?: string | null;
  case_id: string;
  decide_by?: Time | null;
  decided_at?: Time | null;
  decided_by?: string | null;
  device?: string | null;
  hits: Hit[];
  opened_at: Time;
  order_id: string;
  points: number;
  reason?: string | null;
  rules_version: number;
  state: FraudCaseState;
  total: Money;
};
export type CashRequest = {
  amount: number;
};
export type Category = {
  category_id: string;
  dish_ids: string[];
  title: BTreeMap;
  windows?: Hours | null;
};
export type CategoryInput = {
  category_id?: string | null;
  dishes: string[];
  ref?: string | null;
  title: BTreeMap;
  windows?: Hours | null;
};
export type Change = {
  dish_id: string;
  now?: Money | null;
  title: string;
  was: Money;
  what: Changed;
};
export type ChangeAnswer = {
  accept: boolean;
  expected_total?: number | null;
  payment?: Payment | null;
  revision: number;
};
export type Changed = "gone" | "out_of_stock" | "price";
export type ChangedBy = "customer" | "restaurant" | "support";
export type ChannelStatus = {
  channel: NoticeChannel;
  problem?: string | null;
  providers: NoticeProvider[];
};
export type CheckKind = "licence" | "insurance" | "work_permit" | "vehicle" | "hygiene" | "alcohol" | "other";
export type ChoiceVerdict = "chosen" | "dearer" | "no_place" | "declined" | "unfit";
export type City = {
  alcohol_age?: number | null;
  bounds: CityBounds;
  centre: Point;
  company?: Company | null;
  country?: string | null;
  currency: string;
  customs?: CountryCustoms | null;
  day_begins_hour?: number | null;
  decimals: number;
  lacks?: NoticeChannel[];
  language: string;
  languages: string[];
  lower_alcohol_age?: number | null;
  map?: CityMap | null;
  meal_price?: number | null;
  name: string;
  nodes: string[];
  number: number;
  opening_soon?: boolean;
  packs?: LanguagePack[];
  payment: CityPayment;
  push_key?: string | null;
  samples_blocked?: boolean;
  slug: string;
  time_zone: string;
  trial?: boolean;
  version: string;
};
export type CityBounds = {
  east: number;
  north: number;
  south: number;
  west: number;
};
export type CityLevel = {
  held: boolean;
  level: number;
  members: MemberLevel[];
  rises_at?: Time | null;
  supported_level: number;
  waits_for: string;
};
export type CityMap = {
  attribution: string;
  hash: string;
  levels: number[];
};
export type CityPayment = {
  gateway: GatewayName;
  methods?: WayToPay[];
  no_cash?: boolean;
  public_key?: string | null;
};
export type CityRota = {
  couriers: CourierRota[];
  more_couriers: number;
};
export type CityRotaPatch = {
  couriers: CourierRotaRequest[];
};
export type CityRules = {
  answer_days: number;
  callout_fee: Money;
  courier_base: Money;
  courier_loss_millionths: number;
  courier_per_km: Money;
  cuisine_millionths: number;
  description_millionths: number;
  detects_arrivals: boolean;
  half_score_m: number;
  is_planned: boolean;
  limit_points: number;
  name_millionths: number;
  offer_ms: number;
  pause_points: number;
  proposes_quarantine: boolean;
  rate_within_days: number;
  rating_millionths: number;
  score_days: number;
  trail_days: number;
  vehicles: DispatchTerms;
  warning_points: number;
};
export type CityTime = {
  ahead: boolean;
  clock: Time;
  deletions_wait: boolean;
  now: Time;
  orders_ahead: string[];
  unconfirmed_since?: Time | null;
  warning?: string | null;
};
export type Claim = {
  amount?: Money | null;
  answer?: string | null;
  answer_by?: Time | null;
  asked: Money;
  claim_id: string;
  decision?: string | null;
  fault?: Fault | null;
  kind: ClaimKind;
  lines: LineCount[];
  made_at: Time;
  order_id: string;
  photos: string[];
  refund_id?: string | null;
  restaurant_id: string;
  revision: number;
  state: ClaimState;
  text?: string | null;
  to_voucher?: Money | null;
};
export type ClaimKind = "missing" | "wrong" | "quality" | "late" | "never_came" | "allergy";
export type ClaimRequest = {
  kind: ClaimKind;
  lines?: LineCount[];
  photos?: string[];
  text?: string | null;
};
export type ClaimState = "open" | "contested" | "settled" | "refused";
export type ClearDebtRequest = {
  debt: number;
  how?: DebtCleared;
  reason?: string;
};
export type Closing = {
  closing_id: string;
  from: string;
  ranges: string[];
  reason?: string | null;
  to: string;
};
export type ClosingRequest = {
  from: string;
  ranges?: string[];
  reason?: string | null;
  to?: string | null;
};
export type ClusterStatus = {
  applied: number;
  audit_head?: string | null;
  city: string;
  city_number: number;
  closed?: boolean;
  committed?: number | null;
  couriers: number;
  derived: number;
  last_log?: number | null;
  leader_id?: number | null;
  level?: number | null;
  members: Member[];
  node_id: number;
  purged?: number | null;
  role: NodeRole;
  snapshot?: number | null;
  supported_level?: number | null;
  term: number;
  time?: CityTime | null;
};
export type CodeLoginAnswer = {
  can_keep?: boolean;
  needs_name: boolean;
  needs_password: boolean;
  session?: LoginAnswer | null;
};
export type CodeLoginRequest = {
  code: string;
  keep?: boolean;
  locale?: string | null;
  login: string;
  name?: string | null;
  password?: string | null;
};
export type CodePurpose = "log_in" | "sign_up" | "reset";
export type CodeRequest = {
  login: string;
  purpose: CodePurpose;
};
export type ColdBatch = {
  batch: number;
  day: string;
  files: string[];
  forgotten_at?: Time | null;
  kind: string;
  records: number;
};
export type ColdCounts = {
  audit_entries: number;
  ledger_entries: number;
  orders: number;
  papers: number;
  pictures: number;
};
export type ColdKeyUse = {
  files: number;
  id: string;
  source: string;
};
export type ColdRunRequest = {
  older_than_s?: number | null;
};
export type ColdStatus = {
  after_days: number;
  audit_forgotten: number;
  bytes: number;
  city: string;
  incarnation: number;
  keep_private_days?: number | null;
  keep_years: number;
  moved_at?: Time | null;
  node_problem?: string | null;
  oldest_due?: Time | null;
  orders_before?: Time | null;
  places: string[];
  problem?: string | null;
  read_only: boolean;
  running: boolean;
  stored: ColdCounts;
  waiting: number;
};
export type ColdVerified = {
  files: number;
  keys?: ColdKeyUse[];
  mended: string[];
  next_after?: number | null;
  problems: string[];
};
export type ColdVerifyRequest = {
  after?: number;
  fill_empty?: boolean;
  full?: boolean;
};
export type ComingHour = {
  basis: DemandBasis;
  busiest: RestaurantDemand[];
  couriers_needed: number;
  couriers_there: number;
  from: Time;
  orders_expected: number;
  orders_scheduled: number;
  shop_deliveries?: number;
};
export type ComingHours = {
  couriers: CourierShifts[];
  deliveries_measured: number;
  delivery_minutes: number;
  hours: ComingHour[];
  more_couriers: number;
};
export type CommissionRequest = {
  commission_millionths?: number | null;
  effective_from?: Time | null;
};
export type Company = {
  address: string;
  brand: string;
  colour: string;
  legal: LegalPage[];
  legal_name: string;
  logo?: Picture | null;
  support_email: string;
  support_phone: string;
  vat_id: string;
  version: number;
};
export type CompanyChange = {
  address?: string | null;
  brand?: string | null;
  colour?: string | null;
  legal?: Record<string, Record<string, string>>;
  legal_name?: string | null;
  logo?: string | null;
  support_email?: string | null;
  support_phone?: string | null;
  vat_id?: string | null;
};
export type CompanyWithTexts = {
  company: Company;
  legal: Record<string, Record<string, string>>;
};
export type Comparison = {
  index: number;
  nodes: number[];
};
export type ConfirmMenuRequest = {
  version: number;
};
export type ConfirmStepRequest = {
  step: string;
};
export type ConnectLink = {
  account: PayoutAccount;
  dashboard_url?: string | null;
  url?: string | null;
};
export type ContactCard = {
  account_id?: string | null;
  login?: string | null;
  name?: string | null;
  phone?: string | null;
  verified: boolean;
};
export type ContactList = {
  data: ContactCard[];
};
export type ContactRequest = {
  event_id: string;
  fence?: number | null;
};
export type ContentKind = "review" | "reply" | "dish" | "picture";
export type ContentReportRequest = {
  content: ContentKind;
  id?: string | null;
  reason: ReportReason;
  restaurant_id: string;
  text?: string | null;
};
export type ContentReported = {
  decision_id: string;
  url: string;
};
export type Conversation = {
  may_write_to: MessageParty[];
  messages: OrderMessage[];
};
export type CountryCustoms = {
  cuisine?: string | null;
  distances: string;
  emergency?: string | null;
  number_first: boolean;
  phone_example?: string | null;
  tax_name?: string | null;
  tax_number_name?: string | null;
};
export type CountryTerms = {
  alcohol_age?: number | null;
  effective_from?: Time | null;
  emergency?: string | null;
  local_papers: boolean;
  lower_alcohol_age?: number | null;
};
export type Counts = {
  claims: number;
  couriers_free: number;
  couriers_free_unreachable?: number;
  couriers_online: number;
  couriers_unapproved: number;
  couriers_unreachable?: number;
  decisions?: number;
  failed_notices: number;
  fraud_cases: number;
  late_orders: number;
  open_orders: number;
  reported_reviews?: number;
  restaurants_open: number;
  restaurants_unapproved: number;
};
export type Coupon = {
  automatic?: boolean;
  budget?: number | null;
  categories?: string[];
  code: string;
  disabled?: boolean;
  dishes?: string[];
  every_nth_item?: number | null;
  every_nth_order?: number | null;
  first_order?: boolean;
  from?: Time | null;
  gives: CouponGives;
  hours?: Hours | null;
  minimum?: number;
  off_delivery?: boolean;
  payer?: Payer;
  per_person?: number | null;
  public?: boolean;
  restaurants?: string[];
  total?: number | null;
  until?: Time | null;
} & {
  coupon_id: string;
  locked?: boolean;
  restaurant_id?: string | null;
  results?: CouponResults | null;
  spent: Money;
  used: number;
  version: number;
};
export type CouponGives = {
  percent: {
    millionths: number;
    up_to?: number | null;
  };
} | {
  fixed: {
    amount: number;
  };
} | "free_delivery";
export type CouponOffer = {
  automatic?: boolean;
  code: string;
  every_nth_item?: number | null;
  every_nth_order?: number | null;
  first_order: boolean;
  gives: CouponGives;
  hours?: Hours | null;
  minimum: number;
  off_delivery?: boolean;
  some_dishes?: boolean;
  until?: Time | null;
};
export type CouponResults = {
  new_customers: number;
  sales: Money;
};
export type CouponTerms = {
  automatic?: boolean;
  budget?: number | null;
  categories?: string[];
  code: string;
  disabled?: boolean;
  dishes?: string[];
  every_nth_item?: number | null;
  every_nth_order?: number | null;
  first_order?: boolean;
  from?: Time | null;
  gives: CouponGives;
  hours?: Hours | null;
  minimum?: number;
  off_delivery?: boolean;
  payer?: Payer;
  per_person?: number | null;
  public?: boolean;
  restaurants?: string[];
  total?: number | null;
  until?: Time | null;
};
export type Courier = {
  account_id: string;
  age_ms?: number | null;
  approved: boolean;
  auto_accept?: boolean;
  awaits_approval?: boolean;
  carrying: string[];
  courier_id: string;
  is_employed?: boolean;
  later_shifts?: NextShift[];
  name?: string | null;
  next_shift?: NextShift | null;
  offered?: string | null;
  online: boolean;
  position?: Point | null;
  quarantined?: boolean;
  rejection?: string | null;
  shift_until?: Time | null;
  vehicle: Vehicle;
  verified?: boolean;
};
export type CourierCandidate = {
  courier_id: string;
  dearer_by_s?: number | null;
  door_at: Time;
  verdict: ChoiceVerdict;
};
export type CourierFit = "has_food" | "assigned" | "asked" | "free" | "busy" | "unreachable" | "too_far" | "too_large" | "no_room" | "off_shift";
export type CourierHandOverRequest = {
  from?: string | null;
  note?: string | null;
  pay_courier?: boolean | null;
  place?: Point | null;
  reason: string;
  to?: string | null;
};
export type CourierHours = {
  cost?: Money | null;
  courier_id: string;
  employed_s: number;
  name?: string | null;
  shifts: WorkedShift[];
  worked_s: number;
};
export type CourierLoginAnswer = Tokens & {
  account_id: string;
  approved: boolean;
  courier_id: string;
  home_city?: number | null;
  online: boolean;
};
export type CourierOnMap = {
  age_ms?: number | null;
  at_other_stop?: boolean;
  courier_id: string;
  first_name?: string | null;
  position?: Point | null;
  stale: boolean;
  vehicle?: Vehicle | null;
};
export type CourierOption = {
  account_id: string;
  age_ms?: number | null;
  courier_id: string;
  distance_m?: number | null;
  fit: CourierFit;
  name?: string | null;
  passed: boolean;
  vehicle: Vehicle;
};
export type CourierPlan = {
  courier_id: string;
  position?: Point | null;
  stops: PlanStop[];
  vehicle: Vehicle;
  wait_at?: WaitingPlace | null;
};
export type CourierReasons = {
  at?: Time | null;
  candidates: CourierCandidate[];
  courier_id?: string | null;
  delivery_id: string;
  note?: string | null;
  size?: number | null;
  source: ReasonSource;
  state: DeliveryState;
  unfit?: UnfitCourier[];
};
export type CourierRota = {
  account_id: string;
  calendar_path?: string | null;
  courier_id: string;
  days_off: DaysOff[];
  hourly_costs?: HourlyCost[];
  is_employed: boolean;
  name?: string | null;
  shifts: NextShift[];
  vehicle: Vehicle;
  version: number;
  week: Hours;
};
export type CourierRotaRequest = {
  courier_id: string;
  rota: RotaRequest;
};
export type CourierRoute = {
  courier_id: string;
  directions?: Directions | null;
  from?: Point | null;
  stops: PlanStop[];
};
export type CourierRulesRequest = {
  auto_accept: boolean;
};
export type CourierShifts = {
  account_id: string;
  courier_id: string;
  later_shifts?: NextShift[];
  name?: string | null;
  next_shift?: NextShift | null;
  shift_until?: Time | null;
  state: ShiftState;
  vehicle: Vehicle;
};
export type CourierShortage = {
  refused: boolean;
  why: ShortageCause;
};
export type CourierSignupRequest = {
  vehicle: Vehicle;
};
export type CourierStars = {
  care?: number | null;
  manner?: number | null;
  speed?: number | null;
  stars: number;
};
export type CourierStatus = "accepted" | "declined" | "dropped" | "at_store" | "picked_up" | "at_door" | "delivered" | "failed" | "returning" | "returned" | "left_door";
export type CourierStatusPatch = {
  event_id?: string | null;
  fence?: number | null;
  occurred_at?: Time | null;
  proof?: Proof | null;
  reason?: FailReason | null;
  status: CourierStatus;
};
export type CourierWeek = {
  courier_id: string;
  week: Hours;
};
export type CourierWork = {
  cash: EarningsRow[];
  checks?: DocumentCheck[];
  deliveries: ArchivedDelivery[];
  earnings: EarningsRow[];
  rota?: CourierRota | null;
  shifts?: WorkedShift[];
};
export type CuisineCount = {
  cuisine: string;
  restaurants: number;
};
export type Cuisines = {
  cuisines: CuisineCount[];
  offers?: number;
  price_levels: number[];
};
export type Day = {
  closing_id?: string | null;
  date: string;
  pickup_ranges: string[];
  ranges: string[];
  reason?: string | null;
  rule: Rule;
};
export type DayOfWeek = "monday" | "tuesday" | "wednesday" | "thursday" | "friday" | "saturday" | "sunday";
export type DayStart = {
  begins_hour: number;
  effective_from?: Time | null;
};
export type DaysOff = {
  from: string;
  to: string;
};
export type DebtCleared = "paid" | "forgiven";
export type DecideRequest = {
  decision: FraudDecision;
  reason: string;
};
export type DecisionKind = "account_ban" | "restaurant_ban" | "courier_ban" | "device_ban" | "card_ban" | "measure" | "quarantine" | "pay" | "hidden" | "application" | "fraud" | "commission" | "report";
export type DecisionReviewRequest = {
  text: string;
};
export type DecisionState = "proposed" | "dismissed" | "made" | "in_review" | "upheld" | "reversed";
export type DecisionTask = {
  can_reverse: boolean;
  decided_by?: string | null;
  decision: DecisionView;
  order_id?: string | null;
  picture?: string | null;
  remark?: string | null;
  score?: number | null;
  subject?: string | null;
  subject_name?: string | null;
};
export type DecisionView = {
  amount?: Money | null;
  answer?: string | null;
  answer_by?: Time | null;
  applies: boolean;
  at: Time;
  automatic: boolean;
  can_ask_review: boolean;
  cause?: PayCause | null;
  commission_millionths?: number | null;
  content?: ContentKind | null;
  content_text?: string | null;
  decision_id: string;
  effective_from?: Time | null;
  explanation?: string | null;
  kind: DecisionKind;
  lowers_score: boolean;
  measure?: QualityStep | null;
  order_number?: string | null;
  points?: number | null;
  report_reason?: ReportReason | null;
  request?: string | null;
  restaurant_name?: string | null;
  state: DecisionState;
  until?: Time | null;
};
export type DelayRequest = {
  ready_at: Time;
};
export type DeliveredBy = "city" | "restaurant" | "both";
export type DeliveredCorrection = {
  fault?: Fault | null;
  reason: string;
  truth: DeliveryTruth;
};
export type DeliveryCosts = {
  courier_minutes: number;
  deliveries: number;
  margin: Money;
  margin_per_courier_hour: Money;
  riding_minutes: number;
  waiting_minutes: number;
};
export type DeliveryCouriers = {
  callout: Money;
  data: CourierOption[];
  food_at?: Point | null;
  state: DeliveryState;
};
export type DeliveryDirection = "returning" | "returned" | "disposed" | "resumed" | "lost" | "delivered" | "absent";
export type DeliveryFee = {
  base?: number | null;
  free_from?: number | null;
  included_m?: number;
  per_100m?: number;
};
export type DeliveryList = {
  columns: FileColumn[];
  credit_left: Money;
  hidden_rows?: HiddenRow[];
  questions?: string[];
  rows: ListRow[];
  sheets: string[];
  statuses?: ListStatus[];
};
export type DeliveryLoss = {
  at: Time;
  may_take: boolean;
  reason: LossReason;
};
export type DeliveryPatch = {
  address?: Address | null;
  arrive_between?: EtaWindow | null;
  cash_to_collect?: number | null;
  note?: string | null;
  phone?: string | null;
  ready_at?: Time | null;
  recipient?: string | null;
  tip?: number | null;
};
export type DeliveryQuote = {
  arrival: EtaWindow;
  courier_shortage?: CourierShortage | null;
  expires_at: Time;
  fee: Money;
  pickup_at: Time;
  quote_id: string;
};
export type DeliveryQuoteRequest = {
  address: Address;
  arrive_between?: EtaWindow | null;
  ready_at?: Time | null;
  size?: number | null;
};
export type DeliveryState = "waiting" | "unassigned" | "offering" | "assigned" | "at_store" | "picked_up" | "at_door" | "delivered" | "failed" | "returning" | "returned" | "disposed" | "cancelled" | "lost";
export type DeliveryTimes = {
  deliveries: number;
  from_minutes: number;
  to_minutes?: number | null;
};
export type DeliveryTruth = "under_way" | "not_delivered" | "cash_not_collected";
export type DemandBasis = "weeks" | "days" | "last_hour" | "nothing";
export type Device = {
  app?: PushApp | null;
  device_id: string;
  renewed_at: Time;
  this_login: boolean;
};
export type DeviceRequest = {
  app?: PushApp | null;
  endpoint?: string | null;
  keys?: SubscriptionKeys | null;
  token?: string | null;
};
export type Devices = {
  devices: Device[];
};
export type Diet = "vegan" | "vegetarian" | "halal" | "kosher" | "gluten_free" | "lactose_free" | "low_sugar" | "organic";
export type DifferenceKind = "only_theirs" | "only_ours" | "status" | "captured" | "refunded" | "refused" | "inquiry";
export type Differs = {
  gateway_ref: string;
  kind: DifferenceKind;
  ours: string;
  payment_id?: string | null;
  theirs: string;
};
export type DirectRequest = {
  reason: string;
  to: DeliveryDirection;
};
export type Directions = NavFacts & {
  routes: NavRoute[];
  waypoints: NavWaypoint[];
};
export type Dish = {
  alcohol?: boolean;
  alcohol_assumed?: boolean;
  allergens?: Allergen[];
  available_now?: boolean;
  calories?: number | null;
  description: BTreeMap;
  diet?: Diet[];
  dish_id: string;
  hidden: boolean;
  image?: Picture | null;
  min_age?: number;
  named_allergens?: Allergen[];
  no_allergens?: boolean;
  option_group_ids: string[];
  price: Money;
  prices_by?: PriceBy[];
  ref?: string | null;
  size?: DishSize | null;
  stock?: Stock;
  tax_class?: string | null;
  title: BTreeMap;
  windows?: Hours | null;
};
export type DishEdit = {
  alcohol?: boolean | null;
  allergens?: Allergen[] | null;
  calories?: number | null;
  description?: BTreeMap | null;
  diet?: Diet[] | null;
  dish_id?: string | null;
  hidden?: boolean | null;
  image?: string | null;
  min_age?: number | null;
  no_allergens?: boolean | null;
  option_groups?: string[] | null;
  price?: number | null;
  prices_by?: PriceByInput[] | null;
  ref?: string | null;
  size?: DishSize | null;
  tax_class?: string | null;
  title?: BTreeMap | null;
  windows?: Hours | null;
};
export type DishFound = {
  available_now?: boolean;
  description?: string | null;
  dish_id: string;
  more: number;
  picture?: Picture | null;
  price: Money;
  restaurant: RestaurantSummary;
  stock?: Stock;
  title: string;
};
export type DishInput = {
  alcohol?: boolean;
  alcohol_assumed?: boolean;
  allergens?: Allergen[];
  calories?: number | null;
  description?: BTreeMap;
  diet?: Diet[];
  dish_id?: string | null;
  hidden?: boolean;
  image?: string | null;
  min_age?: number;
  named_allergens?: Allergen[];
  no_allergens?: boolean;
  option_groups?: string[];
  price: number;
  prices_by?: PriceByInput[];
  ref?: string | null;
  size?: DishSize | null;
  tax_class?: string | null;
  title: BTreeMap;
  windows?: Hours | null;
};
export type DishOption = {
  alcohol?: boolean;
  alcohol_assumed?: boolean;
  allergens?: Allergen[];
  allergens_stated?: boolean;
  default?: boolean;
  dish_id?: string | null;
  max_quantity?: number;
  min_age?: number;
  named_allergens?: Allergen[];
  no_allergens?: boolean;
  option_id: string;
  price: Money;
  stock?: Stock;
  title: BTreeMap;
};
export type DishSize = "auto" | "tiny" | "small" | "half" | "regular" | "large" | "tray";
export type DispatchTerms = {
  bicycle: VehicleLimits;
  car: VehicleLimits;
  effective_from?: Time | null;
  foot: VehicleLimits;
  refuse_without_courier: boolean;
  road_fees: boolean;
  scooter: VehicleLimits;
};
export type Disruption = {
  disruption_id: string;
  extra_minutes: number;
  from: Time;
  notice: string;
  pauses: boolean;
  place: string;
  restaurant_id?: string | null;
  until: Time;
  zone_id?: string | null;
};
export type DisruptionRequest = {
  extra_minutes?: number;
  from?: Time | null;
  notice?: string;
  pauses?: boolean;
  restaurant_id?: string | null;
  until: Time;
  zone_id?: string | null;
};
export type Disruptions = {
  data: Disruption[];
};
export type DocumentCheck = {
  kind: CheckKind;
  valid_until: string;
};
export type DocumentChecks = {
  checks: DocumentCheck[];
};
export type Done = {
  index: number;
};
export type DoorProof = "pin" | "photo" | "signature";
export type DryRun = {
  after: Money;
  before: Money;
  cheaper: number;
  dearer: number;
  not_deliverable: number;
  orders: number;
};
export type EarningStep = "discount" | "tax_added" | "tax_of_platform" | "not_charged" | "dishes" | "coupon" | "commission" | "delivery_fee" | "fees" | "tax" | "tip" | "delivery_base" | "distance" | "call_out" | "loss" | "capture" | "cash" | "refund" | "dispute" | "debt" | "payout" | "commission_tax" | "adjustment" | "collected_cash" | "courier_fee" | "courier_fee_tax" | "shop_payment";
export type EarningStepShown = {
  amount: Money;
  step: EarningStep;
};
export type Earnings = {
  balance: Money;
  cash?: Money | null;
  data: EarningsRow[];
  has_more: boolean;
  next_cursor?: string | null;
  totals: Part[];
};
export type EarningsRow = {
  amount: Money;
  at: Time;
  order_id?: string | null;
  parts: Part[];
  what: LedgerWhat;
};
export type EmployeeFigures = {
  cost: Money;
  shifts_to_check: number;
  worked_s: number;
};
export type EraseOwnRequest = {
  password: string;
};
export type Erased = {
  account_id: string;
  at: Time;
  audit: AuditEntry;
  destroyed_at: number[];
  index: number;
  pending?: OtherCity[];
};
export type ErrorCode = "param_invalid" | "body_malformed" | "key_missing" | "token_missing" | "token_invalid" | "token_expired" | "credentials_wrong" | "code_wrong" | "refresh_reused" | "signature_wrong" | "key_invalid" | "scope_missing" | "login_not_fresh" | "login_limited" | "second_factor_needed" | "second_factor_wrong" | "second_factor_missing" | "contact_unconfirmed" | "role_too_new" | "forbidden" | "order_declined" | "banned" | "route_unknown" | "account_unknown" | "address_unknown" | "payment_method_unknown" | "session_unknown" | "restaurant_unknown" | "dish_unknown" | "quote_unknown" | "order_unknown" | "payment_unknown" | "delivery_unknown" | "courier_unknown" | "paper_unknown" | "payout_unknown" | "refund_unknown" | "claim_unknown" | "notice_unknown" | "decision_unknown" | "decision_closed" | "case_unknown" | "ban_unknown" | "rating_unknown" | "image_unknown" | "map_unknown" | "language_unknown" | "closing_unknown" | "coupon_unknown" | "webhook_unknown" | "key_unknown" | "node_unknown" | "no_city" | "method_not_allowed" | "link_needed" | "contact_taken" | "restaurant_closed" | "restaurant_paused" | "fulfilment_off" | "opening_soon" | "steps_left" | "sample_menu" | "case_closed" | "operator_not_banned" | "courier_paused" | "no_courier" | "slot_full" | "coupon_refused" | "method_off" | "cold_off" | "map_refused" | "time_in_doubt" | "payout_moved_on" | "run_not_released" | "file_downloaded" | "cash_barred" | "cash_limit" | "credit_limit" | "tariff_missing" | "standing_delivery_unknown" | "link_ended" | "support_needed" | "payment_too_low" | "not_at_door" | "voucher_limit" | "not_deliverable" | "out_of_stock" | "price_changed" | "quote_expired" | "quote_used" | "orders_open" | "debt_open" | "cash_held" | "order_moved_on" | "out_of_order" | "too_late" | "offer_closed" | "not_offerable" | "not_yours" | "payment_moved_on" | "payment_open" | "over_captured" | "not_rateable" | "courier_not_ready" | "too_early" | "pin_wrong" | "proof_missing" | "proposal_open" | "proposal_closed" | "claim_closed" | "not_due" | "city_founded" | "webhooks_too_many" | "last_operator" | "replays_too_many" | "limit_reached" | "details_missing" | "cursor_expired" | "version_changed" | "too_large" | "media_type_unsupported" | "city_wrong" | "field_unknown" | "field_invalid" | "basket_invalid" | "below_minimum" | "tip_too_high" | "url_refused" | "service_refused" | "id_reused" | "if_match_missing" | "rate_limited" | "internal" | "no_leader" | "verdict_unknown" | "behind" | "warming" | "shedding" | "feature_waits" | "city_closed" | "home_unreachable" | "history_away" | "history_damaged" | "gateway_silent" | "no_node";
export type EtaWindow = {
  from: Time;
  to: Time;
};
export type Event = {
  at: Time;
  city: number;
  data: unknown;
  id: string;
  subject?: string | null;
  type: EventType;
};
export type EventData = {
  "account.banned"?: {
    account_id: string;
    until: number | null;
  };
  "account.erased"?: {
    account_id: string;
  };
  "account.exported"?: {
    account_id: string;
  };
  "account.guest_entered"?: {
    account_id: string;
  };
  "account.login_changed"?: {
    account_id: string;
  };
  "account.password_set"?: {
    account_id: string;
  };
  "account.renamed"?: {
    account_id: string;
  };
  "account.signed_up"?: {
    account_id: string;
  };
  "account.unbanned"?: {
    account_id: string;
  };
  "city.company_changed"?: {
    version: number;
  };
  "city.disruption_changed"?: {
    disruption_id: string;
  };
  "city.founded"?: {
    number: number;
  };
  "city.terms_changed"?: {
    version: number;
  };
  "claim.contested"?: {
    claim_id: string;
    order_id: string;
    restaurant_id: string;
  };
  "claim.made"?: {
    claim_id: string;
    order_id: string;
    restaurant_id: string;
  };
  "claim.refused"?: {
    claim_id: string;
    order_id: string;
    restaurant_id: string;
  };
  "claim.settled"?: {
    amount: number;
    claim_id: string;
    fault: Fault;
    order_id: string;
    restaurant_id: string;
  };
  "coupon.given"?: {
    account_id: string;
    amount: number;
    coupon_id: string;
  };
  "coupon.put"?: {
    coupon_id: string;
    version: number;
  };
  "coupon.redeemed"?: {
    amount: number;
    coupon_id: string;
    order_id: string;
  };
  "coupon.returned"?: {
    amount: number;
    coupon_id: string;
    order_id: string;
  };
  "courier.approved"?: {
    courier_id: string;
  };
  "courier.banned"?: {
    courier_id: string;
    until: number | null;
  };
  "courier.measured"?: {
    by_hand: boolean;
    courier_id: string;
    step: QualityStep | null;
    until: number | null;
  };
  "courier.quarantine_ended"?: {
    courier_id: string;
  };
  "courier.quarantined"?: {
    courier_id: string;
    score: number;
  };
  "courier.rejected"?: {
    courier_id: string;
  };
  "courier.shift_changed"?: {
    courier_id: string;
  };
  "courier.signed_up"?: {
    courier_id: string;
  };
  "courier.unbanned"?: {
    courier_id: string;
  };
  "courier.went_offline"?: {
    courier_id: string;
  };
  "courier.went_online"?: {
    courier_id: string;
  };
  "debt.added"?: {
    account_id: string;
    amount: number;
    order_id: string;
  };
  "debt.cleared"?: {
    account_id: string;
    amount: number;
  };
  "decision.changed"?: {
    decision_id: string;
    state: DecisionState;
  };
  "delivery.arrival_detected"?: {
    accuracy_m: number | null;
    age_ms: number;
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.assigned"?: {
    courier_id: string;
    delivery_id: string;
    fence: number;
    order_id: string;
  };
  "delivery.at_door"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.at_store"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.cancelled"?: {
    delivery_id: string;
    order_id: string;
  };
  "delivery.cash_raised"?: {
    amount: number;
    courier_id: string;
    order_id: string;
  };
  "delivery.courier_missing"?: {
    delivery_id: string;
    order_id: string;
  };
  "delivery.customer_contacted"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.delivered"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.disposed"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.failed"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
    reason: FailReason;
  };
  "delivery.hand_over_began"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.hand_over_ended"?: {
    collected: boolean;
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.lost"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.offered"?: {
    courier_id: string;
    delivery_id: string;
    expires_at: number;
    fence: number;
    order_id: string;
  };
  "delivery.opened"?: {
    delivery_id: string;
    order_id: string;
  };
  "delivery.picked_up"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.proof_attached"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.resumed"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.returned"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.returning"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.ride_impossible"?: {
    courier_id: string;
    delivery_id: string;
    distance_m: number;
    order_id: string;
    took_ms: number;
  };
  "delivery.stranded"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "delivery.unassigned"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "fraud.case_decided"?: {
    case_id: string;
  };
  "fraud.case_opened"?: {
    case_id: string;
  };
  "fraud.rules_changed"?: {
    version: number;
  };
  "image.put"?: {
    hash: string;
  };
  "key.made"?: {
    key_id: string;
    restaurant_id: string | null;
  };
  "key.revoked"?: {
    key_id: string;
    restaurant_id: string | null;
  };
  "mark.banned"?: {
    subject: {
      Account?: string;
      Card?: string;
      Courier?: string;
      Device?: string;
      Restaurant?: string;
    };
    until: number | null;
  };
  "mark.unbanned"?: {
    subject: {
      Account?: string;
      Card?: string;
      Courier?: string;
      Device?: string;
      Restaurant?: string;
    };
  };
  "menu.changed"?: {
    restaurant_id: string;
    version: number;
  };
  "offer.declined"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "offer.expired"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "offer.withdrawn"?: {
    courier_id: string;
    delivery_id: string;
    order_id: string;
  };
  "order.accepted"?: {
    order_id: string;
    ready_at: number;
    restaurant_id: string;
  };
  "order.addition_answered"?: {
    accepted: boolean;
    order_id: string;
    restaurant_id: string;
  };
  "order.alerted"?: {
    order_id: string;
    restaurant_id: string;
    step: AlertStep;
  };
  "order.cancelled"?: {
    fault: Fault;
    order_id: string;
    reason: CancelReason;
    restaurant_id: string;
  };
  "order.change_dropped"?: {
    order_id: string;
  };
  "order.change_proposed"?: {
    order_id: string;
    total: number;
  };
  "order.changed"?: {
    courier_id: string | null;
    order_id: string;
    total: number;
  };
  "order.completed"?: {
    order_id: string;
    restaurant_id: string;
  };
  "order.corrected"?: {
    courier_id: string;
    order_id: string;
    under_way: boolean;
  };
  "order.courier_tipped"?: {
    amount: number;
    courier_id: string | null;
    order_id: string;
    payment_id: string;
  };
  "order.delayed"?: {
    courier_id: string | null;
    order_id: string;
    ready_at: number;
    restaurant_id: string;
  };
  "order.expired"?: {
    order_id: string;
    restaurant_id: string;
  };
  "order.handed_off"?: {
    order_id: string;
    restaurant_id: string;
  };
  "order.kitchen_due"?: {
    order_id: string;
    restaurant_id: string;
  };
  "order.kitchen_tipped"?: {
    amount: number;
    order_id: string;
    payment_id: string;
  };
  "order.message_sent"?: {
    account_id: string | null;
    courier_id: string | null;
    order_id: string;
    recipient: MessageParty;
  };
  "order.no_show"?: {
    order_id: string;
    restaurant_id: string;
  };
  "order.own_delivery_overdue"?: {
    order_id: string;
    restaurant_id: string;
  };
  "order.pending"?: {
    order_id: string;
    restaurant_id: string;
    total: number;
  };
  "order.pin_wrong"?: {
    order_id: string;
    tries_left: number;
  };
  "order.placed"?: {
    accept_by: number;
    order_id: string;
    restaurant_id: string;
  };
  "order.rated"?: {
    order_id: string;
    restaurant_id: string;
    stars: number;
  };
  "order.ready"?: {
    courier_id: string | null;
    order_id: string;
    restaurant_id: string;
  };
  "order.ready_undone"?: {
    courier_id: string | null;
    order_id: string;
    ready_at: number;
    restaurant_id: string;
  };
  "order.receipt_reissued"?: {
    order_id: string;
  };
  "order.rejected"?: {
    order_id: string;
    reason: RejectReason;
    restaurant_id: string;
  };
  "order.remake_ordered"?: {
    courier_id: string;
    order_id: string;
    restaurant_id: string;
  };
  "order.seen"?: {
    order_id: string;
    restaurant_id: string;
  };
  "order.started"?: {
    order_id: string;
    restaurant_id: string;
  };
  "order.substitution_answered"?: {
    answer: SubstitutionAnswer;
    line: number;
    order_id: string;
    restaurant_id: string;
    total: number;
  };
  "order.substitution_proposed"?: {
    answer_by: number;
    line: number;
    order_id: string;
    restaurant_id: string;
  };
  "order.ticket_changed"?: {
    order_id: string;
    restaurant_id: string;
  };
  "payment.action_required"?: {
    order_id: string;
    payment_id: string;
  };
  "payment.authorized"?: {
    order_id: string;
    payment_id: string;
  };
  "payment.captured"?: {
    amount: number;
    order_id: string;
    payment_id: string;
  };
  "payment.capturing"?: {
    amount: number;
    order_id: string;
    payment_id: string;
  };
  "payment.cash_collected"?: {
    courier_id: string;
    order_id: string;
    payment_id: string;
  };
  "payment.difference_found"?: {
    gateway_ref: string;
    kind: DifferenceKind;
    payment_id: string | null;
  };
  "payment.difference_settled"?: {
    gateway_ref: string;
  };
  "payment.dispute_closed"?: {
    order_id: string;
    payment_id: string;
    won: boolean;
  };
  "payment.disputed"?: {
    amount: number;
    order_id: string;
    payment_id: string;
  };
  "payment.failed"?: {
    order_id: string;
    payment_id: string;
  };
  "payment.opened"?: {
    order_id: string;
    payment_id: string;
  };
  "payment.stuck"?: {
    order_id: string;
    payment_id: string;
    status: PaymentState;
  };
  "payment.voided"?: {
    order_id: string;
    payment_id: string;
  };
  "payment.voiding"?: {
    order_id: string;
    payment_id: string;
  };
  "payout.account_restricted"?: {
    is_restricted: boolean;
    restaurant_id: string;
  };
  "payout.adjusted"?: {
    amount: number;
    booking_id: string;
    courier_id: string | null;
    restaurant_id: string | null;
  };
  "payout.cash_handed_in"?: {
    amount: number;
    courier_id: string;
  };
  "payout.company_account_set"?: {
    version: number;
  };
  "payout.courier_account_set"?: {
    courier_id: string;
  };
  "payout.failed"?: {
    amount: number;
    payout_id: string;
    run_id: string;
  };
  "payout.made_to_courier"?: {
    amount: number;
    courier_id: string;
    payout_id: string;
  };
  "payout.made_to_restaurant"?: {
    amount: number;
    payout_id: string;
    restaurant_id: string;
  };
  "payout.refused"?: {
    amount: number;
    attempt: number;
    payout_id: string;
    run_id: string;
  };
  "payout.restaurant_account_set"?: {
    restaurant_id: string;
  };
  "payout.run_changed"?: {
    run_id: string;
  };
  "payout.run_made"?: {
    amount: number;
    run_id: string;
  };
  "payout.shop_paid"?: {
    amount: number;
    booking_id: string;
    restaurant_id: string;
  };
  "payout.tax_details_set"?: {
    version: number;
  };
  "payout.tax_paid"?: {
    amount: number;
    booking_id: string;
  };
  "payout.uncollected_decided"?: {
    amount: number;
    booking_id: string;
    paid: boolean;
  };
  "quote.made"?: {
    quote_id: string;
    restaurant_id: string;
  };
  "rating.moderated"?: {
    order_id: string;
    restaurant_id: string;
  };
  "rating.replied"?: {
    order_id: string;
    restaurant_id: string;
  };
  "rating.reported"?: {
    order_id: string;
    restaurant_id: string;
  };
  "rating.restored"?: {
    order_id: string;
    restaurant_id: string;
  };
  "rating.withdrawn"?: {
    order_id: string;
    restaurant_id: string;
  };
  "refund.by_hand"?: {
    amount: number;
    fault: Fault;
    order_id: string;
    refund_id: string;
  };
  "refund.done"?: {
    amount: number;
    order_id: string;
    refund_id: string;
  };
  "refund.failed"?: {
    order_id: string;
    refund_id: string;
  };
  "refund.pending"?: {
    amount: number;
    fault: Fault;
    order_id: string;
    refund_id: string;
  };
  "restaurant.approved"?: {
    restaurant_id: string;
  };
  "restaurant.availability_changed"?: {
    mode: "open" | "paused" | {
      busy: {
        extra_ms: number;
      };
    };
    restaurant_id: string;
    until: number | null;
  };
  "restaurant.banned"?: {
    restaurant_id: string;
    until: number | null;
  };
  "restaurant.capacity_changed"?: {
    restaurant_id: string;
  };
  "restaurant.commission_changed"?: {
    restaurant_id: string;
  };
  "restaurant.hours_changed"?: {
    restaurant_id: string;
  };
  "restaurant.invitations_changed"?: {
    restaurant_id: string;
  };
  "restaurant.invoice_overdue"?: {
    amount: number;
    restaurant_id: string;
  };
  "restaurant.measured"?: {
    by_hand: boolean;
    restaurant_id: string;
    step: QualityStep | null;
    until: number | null;
  };
  "restaurant.put"?: {
    restaurant_id: string;
  };
  "restaurant.rejected"?: {
    restaurant_id: string;
  };
  "restaurant.standing_delivery_changed"?: {
    restaurant_id: string;
    standing_id: string;
  };
  "restaurant.standing_delivery_failed"?: {
    restaurant_id: string;
    standing_id: string;
  };
  "restaurant.unbanned"?: {
    restaurant_id: string;
  };
  "role.granted"?: {
    account_id: string;
    role: OperatorRole;
  };
  "role.taken"?: {
    account_id: string;
  };
  "role.wished"?: {
    account_id: string;
    role: OperatorRole;
  };
  "session.all_closed"?: {
    account_id: string;
  };
  "session.closed"?: {
    account_id: string;
    session_id: string;
  };
  "session.opened"?: {
    account_id: string;
    session_id: string;
  };
  "staff.granted"?: {
    account_id: string;
    restaurant_id: string;
  };
  "stock.changed"?: {
    restaurant_id: string;
    targets: ({
      Dish?: string;
      Option?: string;
    })[];
  };
  "webhook.dropped"?: {
    restaurant_id: string | null;
    webhook_id: string;
  };
  "webhook.gap"?: {
    after: string;
    oldest: string;
    restaurant_id: string | null;
    webhook_id: string;
  };
  "webhook.gave_up"?: {
    event: string;
    restaurant_id: string | null;
    webhook_id: string;
  };
  "webhook.put"?: {
    restaurant_id: string | null;
    version: number;
    webhook_id: string;
  };
  "webhook.replayed"?: {
    restaurant_id: string | null;
    webhook_id: string;
  };
  "webhook.rotated"?: {
    restaurant_id: string | null;
    until: number;
    webhook_id: string;
  };
  "webhook.turned_off"?: {
    account_id: string;
    restaurant_id: string | null;
    webhook_id: string;
    why: WebhookOffReason;
  };
};
export type EventPage = {
  events: Event[];
  head: number;
  next: string;
  oldest: string;
};
export type EventType = "city.founded" | "account.signed_up" | "account.banned" | "account.unbanned" | "account.erased" | "account.exported" | "account.renamed" | "restaurant.banned" | "restaurant.unbanned" | "courier.banned" | "courier.unbanned" | "mark.banned" | "mark.unbanned" | "delivery.stranded" | "delivery.ride_impossible" | "rating.withdrawn" | "rating.restored" | "restaurant.measured" | "courier.measured" | "fraud.case_opened" | "fraud.case_decided" | "fraud.rules_changed" | "session.opened" | "session.closed" | "session.all_closed" | "account.password_set" | "staff.granted" | "restaurant.put" | "restaurant.approved" | "restaurant.rejected" | "restaurant.invitations_changed" | "menu.changed" | "courier.signed_up" | "courier.approved" | "courier.rejected" | "courier.went_online" | "courier.went_offline" | "courier.shift_changed" | "courier.quarantined" | "courier.quarantine_ended" | "delivery.arrival_detected" | "quote.made" | "order.pending" | "order.placed" | "order.accepted" | "order.rejected" | "order.expired" | "order.started" | "order.delayed" | "order.ready" | "order.handed_off" | "order.completed" | "order.cancelled" | "order.no_show" | "payment.opened" | "payment.action_required" | "payment.authorized" | "payment.failed" | "payment.capturing" | "payment.captured" | "payment.voiding" | "payment.voided" | "payment.disputed" | "payment.dispute_closed" | "payment.stuck" | "payment.difference_found" | "order.courier_tipped" | "order.kitchen_tipped" | "payment.cash_collected" | "delivery.opened" | "delivery.offered" | "offer.declined" | "offer.expired" | "offer.withdrawn" | "delivery.assigned" | "delivery.unassigned" | "delivery.at_store" | "delivery.picked_up" | "delivery.at_door" | "delivery.delivered" | "delivery.failed" | "delivery.returning" | "delivery.returned" | "delivery.cancelled" | "order.rated" | "city.company_changed" | "city.terms_changed" | "restaurant.availability_changed" | "restaurant.hours_changed" | "restaurant.capacity_changed" | "stock.changed" | "coupon.put" | "coupon.redeemed" | "coupon.returned" | "image.put" | "key.made" | "key.revoked" | "role.granted" | "role.wished" | "role.taken" | "webhook.put" | "webhook.rotated" | "webhook.dropped" | "webhook.replayed" | "webhook.gave_up" | "webhook.gap" | "webhook.turned_off" | "order.seen" | "order.alerted" | "order.kitchen_due" | "order.substitution_proposed" | "order.substitution_answered" | "order.pin_wrong" | "delivery.courier_missing" | "delivery.customer_contacted" | "delivery.proof_attached" | "delivery.resumed" | "delivery.disposed" | "delivery.lost" | "delivery.hand_over_began" | "delivery.hand_over_ended" | "order.remake_ordered" | "refund.pending" | "refund.by_hand" | "refund.done" | "refund.failed" | "debt.added" | "debt.cleared" | "payout.made_to_restaurant" | "payout.made_to_courier" | "payout.run_made" | "payout.run_changed" | "payout.failed" | "payout.refused" | "payout.restaurant_account_set" | "payout.account_restricted" | "payout.tax_details_set" | "payout.courier_account_set" | "payout.company_account_set" | "payout.cash_handed_in" | "payout.tax_paid" | "restaurant.commission_changed" | "claim.made" | "claim.contested" | "claim.settled" | "claim.refused" | "rating.reported" | "rating.moderated" | "rating.replied" | "payout.uncollected_decided" | "account.login_changed" | "order.changed" | "order.ticket_changed" | "order.addition_answered" | "order.ready_undone" | "order.corrected" | "order.message_sent" | "order.receipt_reissued" | "city.disruption_changed" | "coupon.given" | "payout.adjusted" | "payment.difference_settled" | "account.guest_entered" | "order.own_delivery_overdue" | "payout.shop_paid" | "decision.changed" | "order.change_proposed" | "order.change_dropped" | "delivery.cash_raised" | "restaurant.standing_delivery_changed" | "restaurant.standing_delivery_failed" | "restaurant.invoice_overdue";
export type Evidence = {
  contacts: number;
  delivery_id?: string | null;
  dispute_id?: string | null;
  disputed?: Money | null;
  entries: LedgerRow[];
  payment: Attempt;
  proofs: string[];
  receipt: Receipt;
  timeline: TimelineStep[];
  won?: boolean | null;
};
export type ExchangeAnswer = Tokens & {
  account_id: string;
  home_city?: number | null;
  issued_token_type: string;
  token_type: string;
};
export type ExchangeRequest = {
  audience?: string | null;
  grant_type?: string | null;
  requested_token_type?: string | null;
  subject_token: string;
  subject_token_type?: string | null;
};
export type Explained = {
  found: FoundExplained[];
  words: WordExplained[];
};
export type FactorKind = "passkey" | "authenticator";
export type FactorRequirement = {
  operators: boolean;
  owners: boolean;
};
export type FactorResetRequest = {
  reason: string;
};
export type FactorSetup = {
  passkey?: Record<string, unknown> | null;
  secret?: string | null;
  setup: string;
  uri?: string | null;
};
export type FactorSetupRequest = {
  kind: FactorKind;
};
export type FailReason = "customer_absent" | "wrong_address" | "refused" | "unsafe" | "damaged" | "lost" | "accident" | "vehicle";
export type FailureDecision = {
  date: string;
  retry: boolean;
};
export type FailureRequest = {
  reason: string;
};
export type Fault = "customer" | "restaurant" | "courier" | "platform";
export type FavouriteDish = {
  dish_id: string;
  restaurant_id: string;
};
export type Favourites = {
  dishes: FavouriteDish[];
  restaurant_ids: string[];
};
export type Fees = {
  bag?: number;
  delivery?: DeliveryFee;
  effective_from?: Time | null;
  peaks?: Peak[];
  service?: number;
  service_at_most?: number | null;
  service_millionths?: number;
  small_below?: number;
  small_fee?: number;
};
export type FieldProblem = {
  code: string;
  detail: string;
  pointer: string;
};
export type FileChange = "added" | "changed" | "unchanged";
export type FileCode = {
  among: string;
  code: string;
  meaning?: string | null;
  suggestion?: string | null;
};
export type FileColumn = {
  column: string;
  examples: string[];
  guessed: boolean;
  heading: string;
  language?: string | null;
  meaning: string;
};
export type FileDish = {
  alcohol?: boolean;
  allergens?: Allergen[];
  category?: string | null;
  cell: string;
  change: FileChange;
  diet?: Diet[];
  hidden?: boolean;
  min_age?: number | null;
  name: string;
  no_allergens?: boolean;
  price?: Money | null;
  sizes?: FileSize[];
  tax_class?: string | null;
};
export type FileRemark = {
  cell?: string | null;
  place?: string | null;
  text: string;
  warning?: boolean;
};
export type FileRequest = {
  again?: boolean;
  execution_date?: string | null;
};
export type FileSize = {
  allergens?: Allergen[];
  name: string;
  no_allergens?: boolean;
  price: Money;
};
export type FirstOperatorRequest = {
  login: string;
  name: string;
  password: string;
  secret: string;
};
export type FirstOperatorState = {
  awaited: boolean;
};
export type FoodFilter = {
  allergens: Allergen[];
  diets: Diet[];
};
export type FoundExplained = {
  dish_id?: string | null;
  distance_m: number;
  name: string;
  open: boolean;
  restaurant_id: string;
  score: number;
  words: number;
};
export type FraudCaseState = "open" | "allowed" | "denied" | "moot";
export type FraudDecision = "allow" | "deny";
export type FraudRule = {
  at_least: number;
  points: number;
  signal: FraudSignal;
};
export type FraudRulesMode = "shadow" | "enforce";
export type FraudSignal = "account_orders_hour" | "account_orders_day" | "account_orders_week" | "device_orders_hour" | "device_orders_day" | "card_orders_hour" | "card_orders_day" | "address_orders_hour" | "address_orders_day" | "device_accounts" | "card_accounts" | "address_accounts" | "new_account_total" | "coupon_by_others" | "declines_hour" | "declines_day" | "refund_permille" | "claim_permille" | "total_percent_of_median" | "refused_on_the_way" | "same_courier_week" | "shares_device_with_courier" | "like_banned" | "throwaway_mail" | "no_device" | "impossible_ride_permille";
export type FraudUnreviewed = "cancel" | "release";
export type Fulfilment = "delivery" | "pickup";
export type GatewayFunds = {
  available: Money;
  covered_through?: string | null;
  needed: Money;
  pending: Money;
};
export type GatewayName = "embedded" | "sandbox" | "stripe" | "none";
export type GatewayRefund = {
  amount: Money;
  done?: boolean | null;
  refund_id?: string | null;
};
export type GatewayView = {
  amount: Money;
  captured: Money;
  created_at: Time;
  disputed?: Money | null;
  gateway_ref: string;
  refunded: Money;
  refunds: GatewayRefund[];
  state: string;
};
export type GuestOrder = {
  arrival?: EtaWindow | null;
  cash?: Money | null;
  courier_position?: Point | null;
  delivered_by?: DeliveredBy | null;
  delivery_state?: DeliveryState | null;
  number: string;
  pay_by?: Time | null;
  payment?: PaymentShown | null;
  pin?: string | null;
  receipt?: Receipt | null;
  restaurant_name: string;
  restaurant_phone?: string | null;
  state: OrderState;
};
export type GuestRequest = {
  code: string;
  locale?: string | null;
  name: string;
  phone: string;
};
export type Health = {
  applied: number;
  city?: string | null;
  city_number?: number | null;
  closed?: boolean;
  cold_places?: number | null;
  confirmed?: number | null;
  currency?: string | null;
  has_directories?: boolean;
  incarnation?: number;
  leader_id?: number | null;
  leader_region?: string | null;
  leader_regions?: string[];
  members?: MemberAddress[];
  missing?: string[];
  node_id: number;
  ready: boolean;
  region?: string | null;
  search: string;
  standby?: boolean;
  test_only?: string[];
  time_zone?: string | null;
  timers_too_short?: boolean;
  warnings?: string[];
  without_backup?: string | null;
};
export type HiddenRow = {
  recipient: string;
  row: number;
};
export type Hit = {
  at_least: number;
  points: number;
  signal: FraudSignal;
  value: number;
  what: string;
};
export type HoldLevelRequest = {
  hold: boolean;
};
export type Holidays = {
  effective_from?: Time | null;
  holidays: string[];
};
export type HourCosts = {
  costs: DeliveryCosts;
  hour: number;
};
export type HourOutcome = {
  couriers: number;
  late: number;
};
export type HourlyCost = {
  cost?: Money | null;
  since: Time;
};
export type HourlyCostRequest = {
  amount: number | null;
  from?: string | null;
};
export type Hours = {
  friday?: string[];
  monday?: string[];
  saturday?: string[];
  sunday?: string[];
  thursday?: string[];
  tuesday?: string[];
  wednesday?: string[];
};
export type HoursPatch = {
  reason: string;
  replaces?: Time | null;
  times?: ShiftTimes | null;
};
export type HoursWorked = {
  couriers: CourierHours[];
  from: string;
  to: string;
};
export type IfUnavailable = "remove" | "substitute" | "cancel_order";
export type Instead = "remove" | {
  fewer: {
    quantity: number;
  };
} | {
  replace: BasketLine;
};
export type Invitation = {
  expires_at: Time;
  hint: string;
  number: number;
  role: StaffRole;
};
export type InviteAnswer = {
  joined: boolean;
  link: string;
  sent: boolean;
};
export type InviteRequest = {
  contact: string;
  role: StaffRole;
};
export type InviteServerRequest = {
  address?: string | null;
  valid_s?: number | null;
};
export type InvoicePayment = {
  amount: Money;
  due_on: string;
  iban?: string | null;
};
export type InvoiceTo = {
  address?: string;
  country?: string | null;
  name: string;
  reference?: string | null;
  vat_id?: string;
};
export type InvoicedDelivery = {
  date: string;
  fee: Money;
  number: string;
  order_id: string;
  reference: string;
};
export type Key = {
  deliveries?: boolean;
  expires_at?: Time | null;
  fleet?: boolean;
  key_id: string;
  label: string;
  made_at: Time;
  made_by: string;
  restaurant_id?: string | null;
  scopes: KeyScope[];
};
export type KeyScope = "orders" | "menu" | "stock" | "webhooks" | "events";
export type Keys = {
  data: Key[];
};
export type KindFigures = {
  collected_cash: Money;
  courier_fees: Money;
  courier_requests: number;
  own_deliveries: number;
  own_page_orders: number;
  phone_orders: number;
};
export type KitchenReason = "closing_early" | "busy" | "out_of_stock" | "too_far" | "cannot_read_note" | "equipment" | "other" | "customer_changed_mind" | "wrong_address" | "too_slow" | "restaurant_closed" | "no_courier" | "payment_failed" | "fraud" | "undeliverable" | "duplicate" | "operator";
export type KnownCaller = {
  addresses: Address[];
  no_sms?: boolean;
  recipient?: string | null;
};
export type LanguageList = {
  languages: LanguageState[];
};
export type LanguagePack = {
  fallback: string;
  right_to_left?: boolean;
  tag: string;
  version: string;
};
export type LanguageState = {
  built_in: boolean;
  fuzzy: number;
  on: boolean;
  outdated: number;
  parts: TranslatedPart[];
  shipped: boolean;
  tag: string;
  uploaded: number;
};
export type LedgerRow = {
  at: Time;
  order_id?: string | null;
  payment_id?: string | null;
  place: string;
  postings: PostingShown[];
  what: LedgerWhat;
};
export type LedgerWhat = "order_ended" | "captured" | "captured_unowed" | "cash_collected" | "tip_captured" | "refunded" | "refunded_by_hand" | "refund_returned" | "dispute_opened" | "dispute_won" | "dispute_lost" | "debt_paid" | "debt_forgiven" | "paid_out" | "rescued" | "payout_settled" | "payout_failed" | "cash_handed_in" | "refund_handed_over" | "tax_paid" | "pay_refused" | "debt_moved" | "end_reversed" | "cash_reversed" | "adjusted" | "difference_booked";
export type LegalPage = "terms" | "privacy" | "imprint";
export type LineCount = {
  line: number;
  quantity: number;
};
export type LinkRequest = {
  code?: string | null;
  password?: string | null;
};
export type ListRow = {
  address: string;
  courier_shortage?: CourierShortage | null;
  delivery?: NewDelivery | null;
  fee?: Money | null;
  key?: string | null;
  order_id?: string | null;
  problems: string[];
  recipient: string;
  row: number;
  state: RowState;
  suggestions: PlaceFound[];
};
export type ListStatus = {
  book?: boolean | null;
  status: string;
};
export type ListedFactor = {
  factor_id: number;
  kind: FactorKind;
  name: string;
  used_at: Time;
};
export type LoginAnswer = Tokens & {
  account_id: string;
  home_city?: number | null;
};
export type LoginChannels = {
  email: boolean;
  sms: boolean;
  test_mode: boolean;
};
export type LoginCodeAnswer = {
  login: string;
};
export type LoginCodeRequest = {
  login: string;
};
export type LoginRequest = {
  login: string;
  password: string;
};
export type LoginWays = {
  contacts: string[];
  factors: ListedFactor[];
  recovery_codes_left: number;
  verified: boolean;
};
export type LossReason = "missed" | "declined" | "gave_back" | "removed" | "shift_ended" | "silent" | "no_progress" | "kitchen_late";
export type LostKeysRequest = {
  reason: string;
  vault_key_is_lost?: boolean;
};
export type LostOffer = {
  code?: string | null;
  dishes: string[];
};
export type MailCodeRequest = {
  to: string;
};
export type MailProof = {
  domain?: string | null;
  proven: boolean;
  sends_mail: boolean;
};
export type MailProofRequest = {
  code: string;
};
export type MapProblem = {
  detail: string;
  reason: string;
};
export type MapProgress = {
  percent: number;
  received: number;
  stage: MapStage;
};
export type MapStage = "receiving" | "reading" | "choosing" | "making";
export type MapStatus = {
  current?: UploadedMap | null;
  has_boundary: boolean;
  most_bytes: number;
  problem?: MapProblem | null;
  set_in_file: string[];
  upload?: MapUpload | null;
};
export type MapSurvey = {
  areas: SurveyedArea[];
  roads: ((number[])[])[];
  towns: SurveyedTown[];
  waters: ((number[])[])[];
};
export type MapTile = {
  b?: string | null;
  g?: string | null;
  l?: (unknown[])[];
  r1?: string | null;
  r2?: string | null;
  r3?: string | null;
  r4?: string | null;
  r5?: string | null;
  s?: string | null;
  t?: string | null;
  w?: string | null;
};
export type MapUpload = {
  bytes: number;
  id: number;
  name: string;
  node_id: number;
  progress?: MapProgress | null;
};
export type Me = {
  account_id: string;
  chosen_phone?: string | null;
  contact?: string | null;
  courier_id?: string | null;
  food_filter?: FoodFilter | null;
  has_password?: boolean;
  home_city?: number | null;
  locale?: string | null;
  name?: string | null;
  needs_second_factor?: boolean;
  operator?: OperatorRole | null;
  phone?: string | null;
  restaurants: Workplace[];
  second_contact?: string | null;
  verified?: boolean;
  visited_cities?: number[];
};
export type MeChange = {
  food_filter?: FoodFilter | null;
  locale?: string | null;
  name?: string | null;
  phone?: string | null;
};
export type MealPriceRequest = {
  meal_price: number;
};
export type Measure = {
  action: QualityStep;
  by_score: boolean;
  reason?: string | null;
  since: Time;
  until?: Time | null;
};
export type Member = {
  http_addr: string;
  id: number;
  lag?: number | null;
  raft_addr: string;
  region?: string | null;
  round_trip_ms?: number | null;
  voter: boolean;
};
export type MemberAddress = {
  http_addr: string;
  id: number;
  region?: string | null;
  round_trip_ms?: number | null;
  standby?: boolean;
};
export type MemberLevel = {
  answers: boolean;
  id: number;
  release?: string | null;
  supported_level?: number | null;
};
export type Menu = {
  categories: Category[];
  dishes: Dish[];
  option_groups: OptionGroup[];
  restaurant_id: string;
  version: number;
};
export type MenuChanged = {
  dish_ids: string[];
  version: number;
};
export type MenuEdit = MenuEditMany | DishEdit;
export type MenuEditMany = {
  dishes: DishEdit[];
  option_groups?: OptionGroupInput[];
};
export type MenuFileTaken = {
  added: number;
  changed: number;
  changed_groups?: number;
  codes?: FileCode[];
  columns?: FileColumn[];
  dishes: FileDish[];
  heading_row?: number;
  hidden_rows?: number;
  kept: number;
  lost_offers?: LostOffer[];
  marked_alcohol?: number;
  notes: FileRemark[];
  problems: FileRemark[];
  read_as: string;
  saved: boolean;
  unanswered_allergens?: Allergen[];
  unchanged: number;
  unpriced: number;
  unread_columns?: string[];
  unstated?: number;
  version: number;
};
export type MenuInput = {
  categories: CategoryInput[];
  dishes: DishInput[];
  option_groups?: OptionGroupInput[];
};
export type MenuPatch = {
  categories?: Record<string, unknown>;
  dishes?: Record<string, unknown>;
  option_groups?: Record<string, unknown>;
};
export type MessageParty = "customer" | "courier" | "desk";
export type MessageRequest = {
  phrase?: Phrase | null;
  text?: string | null;
  to: MessageParty;
};
export type MethodFlow = "card" | "hold" | "at_once";
export type Misfit = "too_large" | "too_far" | "no_room";
export type Mode = "open" | "busy" | "paused";
export type ModerateReviewRequest = {
  explanation?: string | null;
  reason: string;
  reply_hidden?: boolean | null;
  text_hidden?: boolean | null;
};
export type ModeratedReview = Review & {
  order_id?: string | null;
  reply_hidden: boolean;
  report?: ReviewReport | null;
  restaurant_id: string;
  restaurant_name: string;
  text_hidden: boolean;
};
export type Money = {
  amount: number;
  currency: string;
};
export type NavAnnotation = {
  distance: number[];
  duration: number[];
  speed: number[];
};
export type NavBanner = {
  distanceAlongGeometry: number;
  primary: NavBannerText;
};
export type NavBannerPart = {
  text: string;
  type: NavBannerPartKind;
};
export type NavBannerPartKind = "text";
export type NavBannerText = {
  components: NavBannerPart[];
  modifier?: string | null;
  text: string;
  type: string;
};
export type NavFacts = {
  attribution?: string | null;
  code: string;
  data_version?: string | null;
  source: NavSource;
};
export type NavIntersection = {
  bearings: number[];
  entry: boolean[];
  in?: number | null;
  location: number[];
  out?: number | null;
};
export type NavLeg = {
  annotation?: NavAnnotation | null;
  distance: number;
  duration: number;
  steps: NavStep[];
  summary: string;
};
export type NavLine = NavLineString | string;
export type NavLineString = {
  coordinates: (number[])[];
  type: string;
};
export type NavManeuver = {
  bearing_after: number;
  bearing_before: number;
  exit?: number | null;
  instruction: string;
  location: number[];
  modifier?: string | null;
  type: string;
};
export type NavRoute = {
  distance: number;
  duration: number;
  geometry?: NavLine | null;
  legs: NavLeg[];
  voiceLocale: string;
};
export type NavSource = "roads" | "estimate";
export type NavStep = {
  bannerInstructions: NavBanner[];
  distance: number;
  driving_side: string;
  duration: number;
  geometry: NavLine;
  intersections: NavIntersection[];
  maneuver: NavManeuver;
  mode: string;
  name: string;
  ref?: string | null;
  voiceInstructions: NavVoice[];
};
export type NavVoice = {
  announcement: string;
  distanceAlongGeometry: number;
};
export type NavWaypoint = {
  distance: number;
  location: number[];
  name: string;
};
export type NearestRoads = NavFacts & {
  waypoints: NavWaypoint[];
};
export type Need = {
  account_id?: string | null;
  advice?: string | null;
  case_id?: string | null;
  claim_id?: string | null;
  courier_id?: string | null;
  courier_name?: string | null;
  date?: string | null;
  delivery_id?: string | null;
  detail?: string | null;
  kind: NeedKind;
  notice_id?: string | null;
  number?: string | null;
  order_id?: string | null;
  restaurant_id?: string | null;
  restaurant_name?: string | null;
  since: Time;
  title: string;
};
export type NeedKind = "delivery_failed" | "pin_locked" | "courier_left" | "courier_silent" | "hand_over_stuck" | "courier_missing" | "kitchen_silent" | "order_late" | "message" | "last_shift_ends" | "standing_failed" | "locked_out" | "server_missing" | "payments_stuck" | "disk_filling" | "backup_fails" | "backup_history" | "backup_proof" | "backup_missing" | "setup_incomplete" | "time_in_doubt" | "mail_fails" | "sms_fails" | "certificate_ends" | "server_warning" | "payment_difference" | "fraud_case" | "claim" | "failed_notice" | "hours_to_check" | "check_expires";
export type NewContactRequest = {
  code: string;
  contact: string;
};
export type NewDelivery = {
  address: Address;
  arrive_between?: EtaWindow | null;
  cash_to_collect?: number | null;
  external_id?: string | null;
  min_age?: number | null;
  note?: string | null;
  phone: string;
  proof?: DoorProof | null;
  quote_id?: string | null;
  ready_at?: Time | null;
  recipient: string;
  reference?: string | null;
  size?: number | null;
  tip?: number | null;
};
export type NewFactorRequest = {
  answer: string;
  name?: string;
  setup: string;
};
export type NewKey = {
  deliveries?: boolean;
  expires_at?: Time | null;
  fleet?: boolean;
  label: string;
  replaces?: string | null;
  restaurant_id?: string | null;
  scopes: KeyScope[];
};
export type NewKeyAnswer = {
  bearer?: string | null;
  key: Key;
};
export type NewMapUpload = {
  bytes: number;
  name: string;
};
export type NewTracker = {
  key: string;
};
export type NewWebhook = {
  after?: string | null;
  restaurant_id?: string | null;
  types?: string[];
  url: string;
};
export type NextDays = {
  closing_id?: string | null;
  days: Day[];
  index: number;
};
export type NextShift = {
  from: Time;
  until: Time;
};
export type NoInvoice = "details_missing" | "other_system" | "before_numbering" | "platform_sells";
export type NoOffers = "banned" | "quarantined" | "paused";
export type NodeRole = "leader" | "follower" | "candidate" | "learner" | "stopped";
export type Notice = {
  at: Time;
  channel: NoticeChannel;
  error?: string | null;
  event: string;
  kind: string;
  next_at?: Time | null;
  notice_id: string;
  order_id?: string | null;
  recipient: string;
  state: NoticeState;
  tries: number;
};
export type NoticeChannel = "push" | "sms" | "email" | "voice";
export type NoticeChannels = {
  channels: ChannelStatus[];
  twilio?: TwilioUse | null;
};
export type NoticeProvider = "web_push" | "twilio" | "smtp" | "relay" | "unsent";
export type NoticeState = "waiting" | "failed";
export type NoticeTest = {
  provider: NoticeProvider;
  reason?: string | null;
  sent: boolean;
};
export type NoticeTestRequest = {
  channel: NoticeChannel;
  to?: string | null;
};
export type Notifications = {
  channels?: Record<string, unknown>;
  language?: string | null;
  quiet_hours?: QuietHours | null;
};
export type Offer = {
  cash?: Money | null;
  delivery_id: string;
  distance_m: number;
  drop: Stop;
  expires_at: Time;
  fence: number;
  number: string;
  offer_id: string;
  order_id: string;
  pay?: Money | null;
  pickup: Stop;
  proof: ProofNeeded[];
  ready_at: Time;
  road_distance_m?: number | null;
  road_to_pickup_m?: number | null;
  size?: number | null;
};
export type OfferRequest = {
  courier_id: string;
};
export type OnlineRequest = {
  online: boolean;
  until?: Time | null;
  vehicle?: Vehicle | null;
};
export type OpenDifference = {
  difference: Differs;
  found_at: Time;
  order_id?: string | null;
  revision: number;
  unbooked_refund?: Money | null;
};
export type OpenDifferences = {
  data: OpenDifference[];
};
export type OpenState = {
  next_open?: Time | null;
  open: boolean;
  reason?: Why | null;
  until?: Time | null;
};
export type OpeningChecklist = {
  awaits_opening?: boolean;
  is_public?: boolean;
  preview_url?: string | null;
  public_url: string;
  steps: OpeningStep[];
  usual_taxes?: UsualTaxes | null;
};
export type OpeningHours = {
  holiday_hours?: string[] | null;
  hours: Hours;
  last_order_minutes?: number;
  pickup_hours?: Hours | null;
};
export type OpeningStep = {
  advice?: string | null;
  done: boolean;
  in_health: boolean;
  lacks: string[];
  required: boolean;
  step: string;
  test_only: boolean;
};
export type OperatorRole = "auditor" | "support" | "operator";
export type OptionGroup = {
  free?: number;
  max: number;
  min: number;
  option_group_id: string;
  options: DishOption[];
  title: BTreeMap;
};
export type OptionGroupInput = {
  free?: number;
  max: number;
  min?: number;
  option_group_id?: string | null;
  options: OptionInput[];
  ref?: string | null;
  title: BTreeMap;
};
export type OptionInput = {
  alcohol?: boolean;
  alcohol_assumed?: boolean;
  allergens?: Allergen[];
  allergens_stated?: boolean;
  default?: boolean;
  dish?: string | null;
  max_quantity?: number;
  min_age?: number;
  named_allergens?: Allergen[];
  no_allergens?: boolean;
  option_id?: string | null;
  price?: number;
  ref?: string | null;
  title: BTreeMap;
};
export type Order = {
  accept_by?: Time | null;
  account_id?: string | null;
  addition?: Addition | null;
  address?: Address | null;
  allergies?: Allergen[];
  bill?: Bill | null;
  cancel_reason?: CancelReason | null;
  claim_ids?: string[];
  company_version?: number | null;
  contactless?: boolean;
  conversation?: Conversation | null;
  courier_expected_at?: Time | null;
  courier_id?: string | null;
  courier_name?: string | null;
  customer_name?: string | null;
  delivery_id?: string | null;
  delivery_state?: DeliveryState | null;
  door_pin?: string | null;
  fault?: Fault | null;
  first_receipt?: Receipt | null;
  fulfilment: Fulfilment;
  handover_code?: string | null;
  has_photo?: boolean;
  kind?: OrderKind | null;
  lacks_courier?: boolean;
  note?: string | null;
  number: string;
  order_id: string;
  payment_state: PaymentState;
  payments?: PaymentShown[];
  phone?: string | null;
  pickup_pin?: string | null;
  placed_at: Time;
  promised: EtaWindow;
  proposed_change?: ProposedChange | null;
  ready_at?: Time | null;
  receipt: Receipt;
  recipient?: string | null;
  refund_state?: RefundedPart | null;
  refunds?: Refund[];
  reject_reason?: RejectReason | null;
  restaurant_id: string;
  restaurant_name: string;
  revision: number;
  seen_at?: Time | null;
  state: OrderState;
  substitution?: Substitution | null;
  ticket_id?: string | null;
  timeline: TimelineStep[];
  unanswered_at?: Time | null;
  when: When;
};
export type OrderEarnings = {
  earned: Money;
  entries: OrderEntry[];
  menu_price: Money;
  order_id: string;
  papers: PaperRow[];
  receipt: Receipt;
  seller: Seller;
  steps: EarningStepShown[];
};
export type OrderEntry = {
  entry: EarningsRow;
  payout?: PayoutShown | null;
};
export type OrderKind = {
  carry_url?: string | null;
  courier_fee?: Money | null;
  delivered_by?: DeliveredBy | null;
  entered_by?: string | null;
  external_id?: string | null;
  may_pass?: boolean;
  overdue?: boolean;
  source: OrderSource;
  tracking_url?: string | null;
};
export type OrderLinks = {
  order: string;
  status: string;
  stream: string;
};
export type OrderMessage = {
  at: Time;
  from: MessageParty;
  phrase?: Phrase | null;
  text?: string | null;
  to: MessageParty;
};
export type OrderPart = "address" | "contact" | "note" | "time" | "dishes" | "carrier";
export type OrderParty = "customer" | "courier" | "restaurant";
export type OrderPatch = {
  address?: Address | null;
  expected_total?: number | null;
  keep_price?: boolean;
  note?: string | null;
  payment?: Payment | null;
  phone?: string | null;
  when?: When | null;
};
export type OrderPlaced = {
  index: number;
  links: OrderLinks;
  number: string;
  order_id: string;
  placed_at: Time;
  promised?: EtaWindow | null;
  receipt: Receipt;
  restaurant_id: string;
  state: OrderState;
};
export type OrderSource = "app" | "own_page" | "phone" | "courier_request";
export type OrderState = "pending" | "placed" | "accepted" | "preparing" | "ready" | "handed_off" | "completed" | "rejected" | "expired" | "cancelled" | "no_show";
export type OrderStatus = {
  arrival?: Arrival | null;
  courier?: CourierOnMap | null;
  courier_phone?: string | null;
  delivery_state?: DeliveryState | null;
  eta?: EtaWindow | null;
  fulfilment: Fulfilment;
  number: string;
  order_id: string;
  overdue?: boolean;
  overdue_at?: Time | null;
  payment?: PaymentShown | null;
  payment_state: PaymentState;
  promised: EtaWindow;
  ready_at?: Time | null;
  revision: number;
  stale: boolean;
  state: OrderState;
  timeline: TimelineStep[];
};
export type OtherCity = {
  number: number;
  slug?: string | null;
};
export type Outbox = {
  messages: OutboxRow[];
};
export type OutboxRow = {
  channel: NoticeChannel;
  notice_id: string;
  text: string;
  title: string;
};
export type Overview = {
  counts: Counts;
  needs: Need[];
};
export type OwedRefund = {
  amount: Money;
  customer_id: string;
  made_at: Time;
  order_id: string;
  reason: string;
  refund_id: string;
  restaurant_id: string;
};
export type OwnChoice = {
  at: Time;
  dearer_by_s: number;
  restaurant_name: string;
  to_door_s: number;
  verdict: ChoiceVerdict;
};
export type OwnContactRequest = {
  contact: string;
};
export type OwnCoupons = {
  data: Coupon[];
  running_limit: number;
};
export type OwnDeliveryReport = {
  pin?: string | null;
  reason?: FailReason | null;
  status: OwnDeliveryStatus;
};
export type OwnDeliveryStatus = "out" | "delivered" | "failed";
export type OwnIntegrations = {
  keys: Key[];
  webhooks: Webhook[];
};
export type PackTexts = {
  areas: Record<string, Record<string, string[]>>;
  plurals: string;
  version: string;
};
export type Page_AuditEntry = {
  data: AuditEntry[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_BalanceRow = {
  data: BalanceRow[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_Ban = {
  data: Ban[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_Case = {
  data: Case[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_Claim = {
  data: Claim[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_ColdBatch = {
  data: ColdBatch[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_Coupon = {
  data: Coupon[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_Courier = {
  data: Courier[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_DecisionTask = {
  data: DecisionTask[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_DecisionView = {
  data: DecisionView[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_InvoicedDelivery = {
  data: InvoicedDelivery[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_LedgerRow = {
  data: LedgerRow[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_ModeratedReview = {
  data: ModeratedReview[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_Notice = {
  data: Notice[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_Order = {
  data: Order[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_OwedRefund = {
  data: OwedRefund[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_OwnChoice = {
  data: OwnChoice[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_PaperRow = {
  data: PaperRow[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_PayoutShown = {
  data: PayoutShown[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_Quality = {
  data: Quality[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_RequestedDelivery = {
  data: RequestedDelivery[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_RestaurantSummary = {
  data: RestaurantSummary[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_RunView = {
  data: RunView[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type Page_StandingDelivery = {
  data: StandingDelivery[];
  has_more: boolean;
  next_cursor?: string | null;
};
export type PaperKind = "receipt" | "credit_note" | "commission_invoice" | "statement";
export type PaperRow = {
  corrects?: string | null;
  date: string;
  has_deliveries?: boolean;
  has_xml?: boolean;
  invoice_to?: InvoiceTo | null;
  issued_at: Time;
  issuer: string;
  issuer_address?: string | null;
  issuer_vat_id?: string | null;
  kind: PaperKind;
  month?: string | null;
  no_invoice?: NoInvoice | null;
  number: string;
  order_id?: string | null;
  paid_by_platform?: Money | null;
  paper_id: string;
  payment?: InvoicePayment | null;
  payout_id?: string | null;
  recipient?: string | null;
  restaurant_id?: string | null;
  seller: Seller;
  sequence: number;
  series: string;
  taxes: PaperTax[];
  tip: Money;
  total: Money;
};
export type PaperTax = {
  millionths?: number | null;
  net: Money;
  tax: Money;
};
export type Part = {
  amount: Money;
  kind: PostingKind;
};
export type PasswordRequest = {
  new: string;
  old: string;
};
export type PayCause = "late" | "lost" | "cancelled" | "refund" | "replaced" | "uncollected" | "deduction";
export type PayeeFlag = "new_account" | "new_owner" | "unconfirmed_contact";
export type Payer = "platform" | "restaurant";
export type PayerDetails = {
  code?: string | null;
  email?: string | null;
  name?: string | null;
  phone?: string | null;
};
export type PayerField = "name" | "email" | "phone" | "code";
export type Payment = {
  method: PaymentMethod;
  payer?: PayerDetails | null;
  return_url?: string | null;
  save_card?: boolean | null;
  token?: string | null;
  type?: string | null;
};
export type PaymentCase = {
  ours: Attempt;
  refunds: Refund[];
  silence?: string | null;
  theirs: GatewayView[];
};
export type PaymentMethod = "card" | "wallet" | "cash";
export type PaymentMethodRequest = {
  brand?: string | null;
  default?: boolean;
  last_four?: string | null;
  method: PaymentMethod;
  token: string;
};
export type PaymentOutcome = "waiting" | "paid" | "failed" | "returned";
export type PaymentResult = {
  amount: Money;
  number: string;
  order_id: string;
  order_state: OrderState;
  restaurant_name: string;
  result: PaymentOutcome;
};
export type PaymentShown = {
  action_url?: string | null;
  amount: Money;
  at_once?: boolean;
  created_at: Time;
  decline?: string | null;
  method_name?: string | null;
  payment_id: string;
  state: PaymentState;
  tip_for?: TipFor | null;
  unowed?: Money | null;
};
export type PaymentState = "none" | "cash_due" | "cash_collected" | "authorizing" | "action_required" | "failed" | "authorized" | "capturing" | "captured" | "voiding" | "voided" | "disputed" | "lost";
export type PaymentTrial = {
  steps: PaymentTrialStep[];
};
export type PaymentTrialStep = {
  detail: string;
  result: TrialOutcome;
  step: TrialStep;
};
export type PayoutAccount = {
  bank?: BankAccountView | null;
  can_connect: boolean;
  commission_millionths?: number | null;
  companies?: RestaurantCompany[];
  connect_ready?: boolean | null;
  has_own_commission: boolean;
  held_until?: Time | null;
  is_restricted?: boolean;
  needs_second_factor?: boolean;
  next_commission?: CommissionRequest | null;
  owner: string;
  uncollected?: Money | null;
  way?: PayoutWay | null;
};
export type PayoutObstacle = "no_account" | "on_hold" | "no_company_account" | "not_euro" | "own_matter" | "negative" | "run_full" | "uncollected" | "restricted";
export type PayoutRequest = {
  amount: number;
  payee: string;
  reason?: string;
};
export type PayoutShown = {
  amount: Money;
  cash: Money;
  made_at: Time;
  made_by: string;
  name?: string;
  other?: Money | null;
  parts?: Part[];
  payee: string;
  payout_id: string;
  problem?: string | null;
  reason: string;
  run_id?: string | null;
  state?: PayoutState | null;
  statement_id?: string | null;
  through?: string | null;
  way?: PayoutWay | null;
};
export type PayoutState = "in_transit" | "refused" | "paid" | "failed";
export type PayoutWay = "connect" | "sepa" | "by_hand" | "set_off";
export type Peak = {
  factor_millionths: number;
  hours: Hours;
};
export type PeopleFound = {
  accounts: PersonFound[];
  has_more?: boolean;
  next_cursor?: string | null;
};
export type PersonFound = {
  account_id: string;
  created_at: Time;
  home_city?: number | null;
  is_returned?: boolean;
  is_set_aside?: boolean;
  name: string;
};
export type PersonRequest = {
  reason: string;
};
export type PhoneOrderRequest = {
  address?: Address | null;
  allergies?: Allergen[];
  basket: BasketLine[];
  expected_total?: number | null;
  note?: string | null;
  pay_by_link?: boolean;
  phone?: string;
  recipient: string;
  when?: When | null;
};
export type Phrase = "at_door" | "back_entrance" | "cannot_find" | "running_late" | "coming_down" | "bell_broken" | "please_call" | "understood";
export type Picture = {
  hash: string;
  urls: PictureUrl[];
};
export type PictureTaken = {
  hash: string;
  picture?: Picture | null;
  private: boolean;
};
export type PictureUrl = {
  url: string;
  width: number;
};
export type PlaceFound = {
  detail: string;
  kind: PlaceKind;
  label: string;
  position: Point;
};
export type PlaceKind = "address" | "street" | "place";
export type PlaceOrderRequest = {
  address?: Address | null;
  address_id?: string | null;
  allergies?: Allergen[] | null;
  basket?: BasketLine[] | null;
  contactless?: boolean;
  coupon_code?: string | null;
  expected_total?: number | null;
  from_own_page?: boolean;
  fulfilment?: Fulfilment | null;
  invoice_to?: InvoiceTo | null;
  note?: string | null;
  payment?: Payment | null;
  phone?: string | null;
  pin_at_door?: boolean;
  quote_id?: string | null;
  recipient?: string | null;
  restaurant_id?: string | null;
  tip?: number | null;
  when?: When | null;
};
export type PlacesFound = {
  data: PlaceFound[];
};
export type PlanStop = {
  at: Time;
  commitment: StopCommitment;
  delivery_id: string;
  kind: StopKind;
  number: string;
  order_id: string;
  point: Point;
  restaurant_id: string;
};
export type Plans = {
  available: boolean;
  data: CourierPlan[];
  has_more: boolean;
  next_cursor?: string | null;
  note?: string | null;
  planned_at?: Time | null;
  unplanned: string[];
};
export type PlatformFigures = {
  courier_pay: Money;
  disputes: Money;
  employees?: EmployeeFigures | null;
  fees: Money;
  margin: Money;
  tips: Money;
};
export type Point = {
  lat: number;
  lng: number;
};
export type Policy = {
  commission_back_millionths: number;
  courier_loss_millionths: number;
  effective_from?: Time | null;
  late_cancel_ms: number;
  no_courier_cancel_ms: number;
  tip_limit_millionths: number;
};
export type PositionReport = {
  accuracy_m?: number | null;
  heading_deg?: number | null;
  mock_location?: boolean | null;
  occurred_at?: Time | null;
  point: Point;
  speed_mps?: number | null;
};
export type PositionsRequest = {
  positions: PositionReport[];
};
export type PositionsTaken = {
  stale: number;
  taken: number;
};
export type PostingKind = "dishes" | "coupon" | "commission" | "delivery_fee" | "fees" | "tax" | "tip" | "delivery_base" | "distance" | "call_out" | "loss" | "capture" | "cash" | "refund" | "dispute" | "debt" | "payout" | "commission_tax" | "adjustment" | "collected_cash" | "courier_fee" | "courier_fee_tax" | "shop_payment";
export type PostingShown = {
  amount: Money;
  holder: string;
  kind: PostingKind;
};
export type PreviewLine = {
  amount: Money;
  cash: Money;
  earned: Money;
  failed_before?: string | null;
  flags?: PayeeFlag[];
  held_until?: Time | null;
  name: string;
  obstacle?: PayoutObstacle | null;
  payee: string;
  uncollected?: Uncollected | null;
  way?: PayoutWay | null;
  withheld?: Money | null;
};
export type PriceBy = {
  fulfilment?: Fulfilment | null;
  price: Money;
  windows?: Hours | null;
};
export type PriceByInput = {
  fulfilment?: Fulfilment | null;
  price: number;
  windows?: Hours | null;
};
export type Problem = {
  code: ErrorCode;
  detail?: string | null;
  errors?: FieldProblem[];
  instance?: string | null;
  request_id?: string | null;
  retry_after_ms?: number | null;
  retryable: boolean;
  status: number;
  title: string;
  type: string;
};
export type Profile = {
  address: string;
  auto_accept?: boolean;
  cuisines?: string[];
  delivery_area?: Point[] | null;
  delivery_fee?: number;
  delivery_radius_m?: number;
  description?: string | null;
  holiday_hours?: string[] | null;
  hours: Hours;
  last_order_minutes?: number;
  legal_name?: string | null;
  minimum?: number;
  name: string;
  phone?: string | null;
  pickup_hours?: Hours | null;
  picture?: string | null;
  position: Point;
  preparation_minutes?: number;
  sample?: boolean;
  sample_hours?: boolean;
  vat_id?: string | null;
};
export type Proof = {
  age_checked?: boolean;
  code?: string | null;
  photo?: string | null;
  pin?: string | null;
  signature?: string | null;
};
export type ProofKind = "photo" | "signature";
export type ProofNeeded = "pin" | "photo" | "signature" | "age_check" | "code";
export type ProofTaken = {
  hash: string;
  index: number;
};
export type ProposeRequest = {
  instead: Instead;
  line: number;
};
export type ProposedChange = {
  address?: Address | null;
  lines: ReceiptLine[];
  revision: number;
  total: Money;
  when?: When | null;
};
export type PushApp = "customer" | "kitchen" | "courier" | "desk";
export type Quality = {
  kind: QualityKind;
  measure?: Measure | null;
  orders: number;
  parts: QualityPart[];
  score?: number | null;
  subject: string;
  trusted_until?: Time | null;
  window_days: number;
};
export type QualityKind = "restaurant" | "courier";
export type QualityMeasured = "unfulfilled" | "late" | "inaccurate" | "poor" | "failed" | "given_back" | "stars";
export type QualityPart = {
  at_most: number;
  count: number;
  lost: number;
  part: QualityMeasured;
  permille: number;
};
export type QualityStep = "warn" | "limit" | "pause" | "hide";
export type QuietHours = {
  from: string;
  to: string;
};
export type Quote = {
  courier_shortage?: CourierShortage | null;
  expires_at: Time;
  fulfilment: Fulfilment;
  promised: EtaWindow;
  quote_id: string;
  receipt: Receipt;
  restaurant_id: string;
  when: When;
};
export type QuoteRequest = {
  address?: Address | null;
  address_id?: string | null;
  basket: BasketLine[];
  coupon_code?: string | null;
  fulfilment?: Fulfilment | null;
  restaurant_id: string;
  when?: When | null;
};
export type RaiseLevelRequest = {
  to: number;
};
export type RateCourierRequest = {
  care?: number | null;
  manner?: number | null;
  order_id?: string | null;
  speed?: number | null;
  stars: number;
};
export type RateOrderRequest = {
  courier?: CourierStars | null;
  dishes?: Record<string, number>;
  restaurant: RestaurantStars;
  text?: string | null;
};
export type RateRequest = {
  accuracy?: number | null;
  courier?: number | null;
  dishes?: Record<string, number>;
  food?: number | null;
  order_id?: string | null;
  packaging?: number | null;
  stars: number;
  text?: string | null;
};
export type Rated = {
  order_id: string;
  rating_id: string;
  restaurant_id: string;
  stars: number;
};
export type ReasonSource = "offer" | "join" | "swap" | "plan" | "none";
export type Receipt = {
  bag_fee: Money;
  coupon?: UsedCoupon | null;
  delivery_discount: Money;
  delivery_fee: Money;
  discount: Money;
  dishes: Money;
  lines: ReceiptLine[];
  menu_version: number;
  revision: number;
  service_fee: Money;
  small_order_fee: Money;
  tax_added: Money;
  tax_included: Money;
  taxes: TaxLine[];
  terms_version: number;
  tip: Money;
  total: Money;
  zone_id?: string | null;
};
export type ReceiptLine = {
  allergens?: Allergen[];
  allergens_stated?: boolean;
  discount: Money;
  dish_id: string;
  if_unavailable?: IfUnavailable;
  min_age?: number;
  note?: string | null;
  options: ReceiptOption[];
  quantity: number;
  tax: Money;
  tax_class: string;
  tax_millionths: number;
  taxes?: TaxLine[];
  title: string;
  total: Money;
  unit: Money;
};
export type ReceiptOption = {
  free?: number;
  option_id: string;
  price: Money;
  quantity: number;
  title: string;
};
export type ReceiptRequest = {
  receipt: string;
};
export type Recommendation = {
  dish_id: string;
  picture?: Picture | null;
  price: Money;
  reason: RecommendationReason;
  restaurant_id: string;
  restaurant_name: string;
  title: Record<string, string>;
};
export type RecommendationReason = "order_again" | "goes_well" | "popular" | "from_menu";
export type Recommendations = {
  data: Recommendation[];
};
export type ReconcileReport = {
  checked: number;
  complete: boolean;
  differences: Differs[];
  left: number;
  let_go: string[];
  repaired: RepairedFact[];
};
export type ReconcileRequest = {
  dry_run?: boolean;
  since_s?: number | null;
};
export type RecoveryCodes = {
  recovery_codes: string[];
};
export type RecoveryDownload = {
  name: string;
  passphrase: string;
  text: string;
};
export type RecoveryStatus = {
  advice?: string | null;
  in_folder: boolean;
  one_server: boolean;
  rehearsal?: boolean;
  restored_to?: Time | null;
  state: string;
  tried_at?: Time | null;
};
export type RefreshRequest = {
  refresh_token: string;
};
export type Refund = {
  amount: Money;
  fault: Fault;
  fees?: Money | null;
  made_at: Time;
  owed?: boolean;
  payment_id?: string | null;
  refund_id: string;
  state: RefundState;
  taxes?: TaxLine[];
  tip?: Money | null;
  to_voucher?: Money | null;
};
export type RefundPaidRequest = {
  by_bank?: boolean;
};
export type RefundRequest = {
  amount?: number | null;
  explanation?: string | null;
  fault: Fault;
  fees?: boolean;
  lines?: LineCount[] | null;
  reason: string;
  tip?: string | null;
};
export type RefundState = "pending" | "done" | "failed" | "by_hand";
export type RefundedPart = "partially_refunded" | "refunded";
export type RejectApplicationRequest = {
  reason: string;
};
export type RejectReason = "closing_early" | "busy" | "out_of_stock" | "too_far" | "cannot_read_note" | "equipment" | "other";
export type RemakeRequest = {
  from?: string | null;
  pay_courier?: boolean | null;
  reason: string;
};
export type RemedyRequest = {
  amount?: number | null;
  fault?: Fault | null;
  gateway_ref: string;
  kind: DifferenceKind;
  reason: string;
  revision: number;
};
export type Reorder = {
  allergen_warnings?: AllergenWarning[];
  allergies?: Allergen[];
  changes: Change[];
  quote: Quote;
};
export type RepairedFact = {
  fact: string;
  gateway_ref: string;
  payment_id: string;
};
export type ReplacedKeys = {
  erased: number;
  left: number;
  replaced: number;
};
export type Replay = {
  days: ReplayDay[];
  days_left_out: string[];
  matches_reality: boolean;
  runs: number;
  suggested?: CourierWeek[] | null;
  total: ReplayComparison;
};
export type ReplayComparison = {
  late_by_new_promises: ReplayRange;
  orders: number;
  real: ReplayFigures;
  tried: ReplayFigures;
  unchanged: ReplayFigures;
};
export type ReplayDay = {
  date: string;
  figures: ReplayComparison;
  hours: ReplayHour[];
};
export type ReplayFigures = {
  cost: Money;
  courier_hours: number;
  late: ReplayRange;
  to_door_minutes?: ReplayRange | null;
  undelivered: ReplayRange;
};
export type ReplayHour = {
  from: Time;
  orders: number;
  real: HourOutcome;
  tried: HourOutcome;
  unchanged: HourOutcome;
};
export type ReplayRange = {
  high: number;
  low: number;
  mean: number;
};
export type ReplayRequest = {
  after?: string | null;
  event?: string | null;
};
export type ReplayTrial = {
  from?: string | null;
  orders_per_trip?: number | null;
  rota?: CourierWeek[];
  suggest_for_percent?: number | null;
  to?: string | null;
};
export type ReplyRequest = {
  text: string;
};
export type Report = {
  days: ReportDay[];
  delivery_times: DeliveryTimes[];
  dishes: ReportDish[];
  earnings: Part[];
  from: string;
  is_complete: boolean;
  restaurants: ReportRestaurant[];
  taxes: ReportTax[];
  time_zone: string;
  to: string;
  total: ReportFigures;
};
export type ReportDay = {
  date: string;
  figures: ReportFigures;
};
export type ReportDish = {
  dish_id: string;
  portions: number;
  restaurant: string;
  restaurant_id: string;
  sales: Money;
  title: string;
};
export type ReportFigures = {
  average_delivery_s?: number | null;
  cancelled: number;
  cash_orders: number;
  cash_sales: Money;
  commission: Money;
  commission_tax: Money;
  delivered: number;
  discounts: Money;
  kinds?: KindFigures | null;
  late: number;
  orders: number;
  platform?: PlatformFigures | null;
  refunds: Money;
  restaurant_earnings: Money;
  sales: Money;
  tax: Money;
};
export type ReportReason = "personal_data" | "abuse" | "spam" | "off_topic" | "untrue";
export type ReportRestaurant = {
  figures: ReportFigures;
  name: string;
  restaurant_id: string;
};
export type ReportReviewRequest = {
  reason: ReportReason;
};
export type ReportTax = {
  gross: Money;
  item: SoldItem;
  millionths: number;
  net: Money;
  refunded: Money;
  seller: Seller;
  tax: Money;
};
export type RequestedDelivery = {
  address?: Address | null;
  arrival?: EtaWindow | null;
  arrive_between?: EtaWindow | null;
  cancel_fee?: Money | null;
  cash_to_collect: Money;
  courier_shortage?: CourierShortage | null;
  delivery_state?: DeliveryState | null;
  ended_at?: Time | null;
  external_id?: string | null;
  fail_reason?: FailReason | null;
  fee: Money;
  handover_code?: string | null;
  note?: string | null;
  number: string;
  order_id: string;
  phone?: string | null;
  pictures?: DoorProof[];
  ready_at?: Time | null;
  recipient?: string | null;
  reference?: string | null;
  standing_id?: string | null;
  state: OrderState;
  tip: Money;
  tracking_url: string;
};
export type ResetRequest = {
  code: string;
  login: string;
  password: string;
};
export type Restaurant = RestaurantSummary & {
  approved: boolean;
  auto_accept: boolean;
  busy_minutes?: number | null;
  busy_until?: Time | null;
  closings?: Closing[];
  delivers_there?: boolean | null;
  delivery: OpenState;
  delivery_area?: Point[] | null;
  delivery_radius_m: number;
  dish_count: number;
  holiday_hours?: string[] | null;
  hours: Hours;
  last_order_minutes?: number;
  legal_name?: string | null;
  menu_version: number;
  offers?: CouponOffer[];
  paused_until?: Time | null;
  phone?: string | null;
  pickup: OpenState;
  pickup_hours?: Hours | null;
  vat_id?: string | null;
};
export type RestaurantApplication = {
  address: string;
  dish_count: number;
  name: string;
  owners: StaffMember[];
  rejection?: string | null;
  restaurant_id: string;
};
export type RestaurantApplications = {
  data: RestaurantApplication[];
  has_more?: boolean;
  next_cursor?: string | null;
};
export type RestaurantCompany = {
  legal_name: string;
  payee: string;
  restaurant_id: string;
  until?: Time | null;
  vat_id: string;
};
export type RestaurantCompanyRequest = {
  legal_name: string;
  sold: boolean;
  vat_id: string;
};
export type RestaurantCost = {
  hours: HourCosts[];
  name: string;
  restaurant_id: string;
  total: DeliveryCosts;
};
export type RestaurantCosts = {
  from: string;
  restaurants: RestaurantCost[];
  to: string;
};
export type RestaurantCreated = {
  restaurant_id: string;
};
export type RestaurantDemand = {
  name: string;
  orders: number;
  restaurant_id: string;
};
export type RestaurantOffer = CouponOffer & {
  coupon_id: string;
  dish_ids?: string[] | null;
  in_hours: boolean;
  stamps?: number | null;
};
export type RestaurantOffers = {
  data: RestaurantOffer[];
};
export type RestaurantSetup = {
  capacity: Capacity;
  invitations: Invitation[];
  rejection?: string | null;
};
export type RestaurantStars = {
  accuracy?: number | null;
  food?: number | null;
  packaging?: number | null;
  stars: number;
};
export type RestaurantSummary = {
  address: string;
  courier_shortage?: CourierShortage | null;
  cuisines: string[];
  delivers_itself?: boolean;
  delivery_fee: Money;
  delivery_fee_is_lowest?: boolean;
  description?: string | null;
  dish_picture?: Picture | null;
  distance_m?: number | null;
  free_delivery_from?: Money | null;
  minimum: Money;
  minutes?: number | null;
  minutes_from?: number | null;
  minutes_to?: number | null;
  name: string;
  next_change?: Time | null;
  next_open?: Time | null;
  offer?: CouponOffer | null;
  open: boolean;
  picture?: Picture | null;
  position: Point;
  preparation_minutes: number;
  price_level?: number | null;
  promotion?: CouponOffer | null;
  rating?: number | null;
  rating_count: number;
  restaurant_id: string;
  sample: boolean;
  sample_hours?: boolean;
};
export type Retried = {
  asked: string[];
};
export type RetryRequest = {
  payment: Payment;
};
export type ReturnAccountRequest = {
  contact: string;
  reason: string;
};
export type Review = {
  accuracy?: number | null;
  food?: number | null;
  packaging?: number | null;
  rated_at: Time;
  rating_id: string;
  reply?: string | null;
  stars: number;
  text?: string | null;
};
export type ReviewReport = {
  at: Time;
  decided: boolean;
  reason: ReportReason;
};
export type Reviews = {
  data: Review[];
  has_more: boolean;
  next_cursor?: string | null;
  rating?: number | null;
  rating_count: number;
};
export type Role = {
  account_id: string;
  at: Time;
  by: string;
  holds: boolean;
  name?: string | null;
  reason: string;
  role: RoleName;
  until?: Time | null;
};
export type RoleEnd = {
  reason: string;
};
export type RoleName = "auditor" | "support" | "operator";
export type RoleRequest = {
  reason: string;
  role: RoleName;
  until?: Time | null;
};
export type Roles = {
  data: Role[];
};
export type RotaRequest = {
  days_off?: DaysOff[];
  version?: number | null;
  week: Hours;
};
export type RowState = "ready" | "doubtful" | "similar" | "booked" | "wrong" | "withdrawn";
export type Rule = "closing" | "special" | "holiday" | "week";
export type RuleHits = {
  at_least: number;
  orders: number;
  points: number;
  signal: FraudSignal;
};
export type RuleSet = {
  deny_from: number;
  mode: FraudRulesMode;
  review_from: number;
  review_s: number;
  rules: FraudRule[];
  unreviewed: FraudUnreviewed;
};
export type Rules = {
  set: RuleSet;
  version: number;
};
export type RulesPut = {
  dry_run?: RulesTried | null;
  version: number;
};
export type RulesTried = {
  now: Verdicts;
  orders: number;
  rules: RuleHits[];
  then: Verdicts;
  truncated: boolean;
};
export type RunPreview = {
  follows_restore: boolean;
  gateway?: GatewayFunds | null;
  gateway_problem?: string | null;
  lines: PreviewLine[];
  next_cursor?: string | null;
  through: string;
  total: Money;
  upto: number;
};
export type RunRequest = {
  by_hand?: boolean;
  keep_cash?: boolean;
  reason?: string;
  through: string;
  total: number;
  upto: number;
};
export type RunView = {
  count: number;
  downloaded_at?: Time | null;
  downloads: number;
  execution_date?: string | null;
  failed: number;
  follows_restore?: boolean;
  has_file: boolean;
  is_city_closed?: boolean;
  is_released: boolean;
  made_at: Time;
  made_by: string;
  open: number;
  payouts: PayoutShown[];
  proposed_date?: string | null;
  reason: string;
  run_id: string;
  through: string;
  total: Money;
};
export type SavedAddress = {
  address_id: string;
  door_note?: string | null;
  label?: string | null;
  lines: string;
  point: Point;
};
export type SavedAddresses = {
  addresses: SavedAddress[];
};
export type SavedPaymentMethod = {
  brand?: string | null;
  default: boolean;
  last_four?: string | null;
  method: PaymentMethod;
  payment_method_id: string;
};
export type SavedPaymentMethods = {
  payment_methods: SavedPaymentMethod[];
};
export type SearchAnswer = {
  cuisine?: string | null;
  did_you_mean?: string | null;
  dishes: DishFound[];
  elsewhere?: RestaurantSummary[];
  has_more?: boolean;
  left_out: string[];
  next_cursor?: string | null;
  restaurants: RestaurantSummary[];
  rung: number;
  similar_dishes?: DishFound[];
  stale: boolean;
  truncated: boolean;
  understood?: string | null;
  without?: Allergen[];
};
export type SearchStats = {
  covers: number;
  dishes: number;
  expected: number;
  kept: number;
  kept_bytes: number;
  restaurants: number;
  segments: number;
};
export type SearchWeights = {
  area_millionths: number;
  concept_millionths: number;
  cuisine_millionths: number;
  description_millionths: number;
  effective_from?: Time | null;
  half_score_m: number;
  joined_millionths: number;
  name_millionths: number;
  one_typo_millionths: number;
  prefix_millionths: number;
  rating_millionths: number;
  restaurant_name_millionths: number;
  two_typos_millionths: number;
};
export type Seller = "platform" | "restaurant";
export type SellerDetails = {
  details?: TaxDetails | null;
  employed_from?: string | null;
  employed_until?: string | null;
  is_employed?: boolean | null;
};
export type SellerQuarter = {
  amount: Money;
  count: number;
  fees: Money;
  taxes: Money;
};
export type SellerYear = {
  quarters: SellerQuarter[];
  year: number;
};
export type Selling = {
  cash: boolean;
  commission_class?: string | null;
  effective_from?: Time | null;
  seller?: Seller | null;
  tax_invoices?: boolean | null;
  uncollected_allowance?: number | null;
  unconfirmed_cash_limit?: number | null;
};
export type ServerInvitation = {
  expires_at: Time;
  id: number;
  line?: string | null;
};
export type ServerInvitations = {
  address?: string | null;
  domain?: string | null;
  folders: string[];
  open: ServerInvitation[];
  port: number;
  refusal?: string | null;
  single: boolean;
  waiting: number[];
};
export type ServiceException = {
  file_keys: string[];
  node: number;
  problem?: string | null;
};
export type ServiceList = {
  can_enter: boolean;
  folders?: string | null;
  services: ServiceState[];
  silent_nodes: number[];
};
export type ServicePlace = {
  access_key_id?: string | null;
  endpoint?: string | null;
  region?: string | null;
  secret_access_key?: string | null;
  to?: string | null;
};
export type ServiceResult = {
  version: number;
  warnings: string[];
};
export type ServiceSettings = {
  account?: string | null;
  allow_test_cards?: boolean | null;
  copy?: ServicePlace | null;
  countries?: string[] | null;
  daily_limit?: number | null;
  from?: string | null;
  host?: string | null;
  old_versions_expire?: boolean | null;
  password?: string | null;
  ping_url?: string | null;
  place?: ServicePlace | null;
  port?: number | null;
  public_key?: string | null;
  secret_key?: string | null;
  security?: string | null;
  test_to?: string | null;
  token?: string | null;
  url?: string | null;
  user?: string | null;
  vault?: ServicePlace | null;
  voice_from?: string | null;
  webhook_secret?: string | null;
};
export type ServiceState = {
  changed_at?: Time | null;
  changed_by?: string | null;
  exceptions: ServiceException[];
  service: string;
  settings?: ServiceSettings | null;
  version: number;
};
export type Session = {
  device?: string | null;
  ends_at: Time;
  opened_at: Time;
  seen_at?: Time | null;
  session_id: string;
  this_login: boolean;
};
export type Sessions = {
  sessions: Session[];
};
export type SetTimeBackRequest = {
  force?: boolean;
};
export type Settings = {
  accept_ms: number;
  alert_call_ms?: number | null;
  alert_operators_ms?: number | null;
  alert_push_ms?: number | null;
  alert_sms_ms?: number | null;
  callout_fee: number;
  claim_answer_ms: number;
  claim_limit: number;
  commission_millionths?: number | null;
  courier_base?: number | null;
  courier_per_km?: number | null;
  effective_from?: Time | null;
  no_courier_ms: number;
  offer_ms: number;
  pay_by_ms: number;
  pin_from?: number | null;
  quote_ms: number;
  substitution_ms: number;
  tip_ms?: number | null;
};
export type SettleClaimRequest = {
  amount: number;
  explanation?: string | null;
  fault: Fault;
  reason: string;
  to_voucher?: boolean;
};
export type SettleDecisionRequest = {
  answer?: string | null;
  explanation?: string | null;
  state: DecisionState;
};
export type ShiftBreak = {
  from: Time;
  until: Time;
};
export type ShiftCorrection = {
  at: Time;
  by: string;
  reason?: string | null;
  recorded?: ShiftTimes | null;
};
export type ShiftEndRequest = {
  until: Time;
};
export type ShiftPatch = {
  replaces?: Time | null;
  shift?: NextShift | null;
};
export type ShiftState = "absent" | "silent" | "working" | "coming" | "off";
export type ShiftTimes = {
  breaks?: ShiftBreak[];
  from: Time;
  until: Time;
};
export type Shop = {
  agreement?: ShopAgreement | null;
  credit_left: Money;
  debt?: Money | null;
  delivered_by: DeliveredBy;
  hidden: boolean;
  page_url?: string | null;
  ride_minutes: number;
  slug?: string | null;
  sms: boolean;
};
export type ShopAgreement = {
  credit_limit?: number | null;
  own_delivery_millionths?: number | null;
  own_page_millionths?: number | null;
  tariff?: ShopTariff | null;
};
export type ShopPatch = {
  delivered_by?: DeliveredBy | null;
  hidden?: boolean | null;
  ride_minutes?: number | null;
  slug?: string | null;
  sms?: boolean | null;
};
export type ShopPayment = {
  amount: number;
};
export type ShopTariff = {
  base: number;
  included_m: number;
  per_km: number;
};
export type ShortageCause = "busy" | "nobody" | "too_large" | "too_far";
export type ShowContactRequest = {
  party: OrderParty;
};
export type SignedHead = AuditHead & {
  signed: string;
};
export type SignupAnswer = Tokens & {
  account_id: string;
};
export type SignupRequest = {
  email?: string | null;
  locale?: string | null;
  name: string;
  password: string;
  phone?: string | null;
};
export type Slot = {
  from: Time;
  to: Time;
};
export type SlotDay = {
  date: string;
  slots: Slot[];
};
export type Slots = {
  days: SlotDay[];
  fulfilment: Fulfilment;
  restaurant_id: string;
};
export type SoldItem = "dishes" | "fees" | "commission" | "own_delivery" | "courier_fees";
export type StaffList = {
  data: StaffMember[];
};
export type StaffLoginAnswer = Tokens & {
  account_id: string;
  home_city?: number | null;
  restaurants: Workplace[];
};
export type StaffMember = {
  account_id: string;
  name?: string | null;
  payouts_from?: Time | null;
  role: StaffRole;
  verified?: boolean;
};
export type StaffRequest = {
  account_id: string;
  role?: StaffRole | null;
};
export type StaffRole = "kitchen" | "manager" | "owner";
export type StaffStatus = "accepted" | "rejected" | "preparing" | "ready" | "handed_over" | "no_show" | "cancelled";
export type StaffStatusPatch = {
  pin?: string | null;
  ready_at?: Time | null;
  ready_in_minutes?: number | null;
  reason?: KitchenReason | null;
  status: StaffStatus;
};
export type StandingDate = {
  date: string;
  failure?: BookingFailure | null;
  order_id?: string | null;
  state?: OrderState | null;
};
export type StandingDelivery = {
  booked?: BookedChange[];
  dates: StandingDate[];
  rule: StandingRule;
  standing_id: string;
  version: number;
};
export type StandingEnded = {
  booked: BookedChange[];
};
export type StandingRule = {
  address: Address;
  arrive_between: string;
  cash_to_collect?: number | null;
  days: DayOfWeek[];
  first_day?: string | null;
  last_day?: string | null;
  min_age?: number | null;
  note?: string | null;
  phone?: string | null;
  proof?: DoorProof | null;
  ready_at?: string | null;
  recipient?: string | null;
  reference?: string | null;
  size?: number | null;
  skipped?: string[];
  tip?: number | null;
};
export type StateHash = {
  applied: number;
  hash: string;
  node_id: number;
};
export type Stock = {
  left?: number | null;
  state: Supply;
  until?: Time | null;
};
export type StockChange = {
  dish_id?: string | null;
  option_id?: string | null;
  quantity?: number | null;
  ref?: string | null;
  state: Supply;
  until?: string | null;
};
export type StockLine = Stock & {
  dish_id?: string | null;
  option_id?: string | null;
  ref?: string | null;
  reserved: number;
  sold: number;
  title: BTreeMap;
};
export type StockList = {
  lines: StockLine[];
};
export type StockPatch = {
  lines: StockChange[];
};
export type StockResult = {
  code?: string | null;
  detail?: string | null;
  status: number;
};
export type StockResults = {
  results: StockResult[];
};
export type Stop = {
  door_note?: string | null;
  from_courier?: boolean;
  kind: StopKind;
  label?: string | null;
  phone?: string | null;
  point: Point;
  recipient?: string | null;
  restaurant_id?: string | null;
};
export type StopCommitment = "accepted" | "offered" | "planned";
export type StopKind = "pickup" | "drop";
export type StreamedOrder = {
  index: number;
  order: Order;
  status: OrderStatus;
};
export type StreamedTickets = {
  cancellations: Order[];
  changed?: string[] | null;
  has_more: boolean;
  index: number;
  orders: Order[];
};
export type StreamedWork = {
  assignments: Assignments;
  index: number;
  waiting?: Offer[] | null;
};
export type SubscriptionKeys = {
  auth: string;
  p256dh: string;
};
export type Substitution = {
  answer_by: Time;
  instead?: ReceiptLine | null;
  line: number;
  new_allergens: Allergen[];
  proposed_at: Time;
  revision: number;
};
export type SubstitutionAnswer = "accept" | "refuse" | "cancel_line" | "cancel_order";
export type Suggestions = {
  suggestions: string[];
};
export type Supply = "in_stock" | "out_of_stock" | "quantity" | "hidden";
export type SurveyedArea = {
  id: number;
  km2: number;
  name: string;
  polygons: (((number[])[])[])[];
};
export type SurveyedTown = {
  at: number[];
  name: string;
};
export type Tab = {
  account_id: string;
  charged_orders: number;
  debt: Money;
};
export type TaxDetails = {
  address: string;
  birth_date?: string | null;
  country: string;
  email?: string | null;
  first_name?: string | null;
  last_name?: string | null;
  name: string;
  postcode?: string | null;
  register_number?: string | null;
  residence?: string | null;
  tax_number: string;
  vat_id?: string | null;
};
export type TaxLine = {
  base: Money;
  class: string;
  millionths: number;
  tax: Money;
};
export type TaxPaymentRequest = {
  amount: number;
  reason?: string;
};
export type Taxes = {
  classes: Record<string, number>;
  effective_from?: Time | null;
  fees_class?: string;
  included: boolean;
};
export type TermsPut = {
  dry_run?: DryRun | null;
  version: number;
};
export type TermsSection_CountryTerms = {
  next?: CountryTerms;
  now: CountryTerms;
  version: number;
};
export type TermsSection_DayStart = {
  next?: DayStart;
  now: DayStart;
  version: number;
};
export type TermsSection_DispatchTerms = {
  next?: DispatchTerms;
  now: DispatchTerms;
  version: number;
};
export type TermsSection_Fees = {
  next?: Fees;
  now: Fees;
  version: number;
};
export type TermsSection_Holidays = {
  next?: Holidays;
  now: Holidays;
  version: number;
};
export type TermsSection_Policy = {
  next?: Policy;
  now: Policy;
  version: number;
};
export type TermsSection_SearchWeights = {
  next?: SearchWeights;
  now: SearchWeights;
  version: number;
};
export type TermsSection_Selling = {
  next?: Selling;
  now: Selling;
  version: number;
};
export type TermsSection_Settings = {
  next?: Settings;
  now: Settings;
  version: number;
};
export type TermsSection_Taxes = {
  next?: Taxes;
  now: Taxes;
  version: number;
};
export type TermsSection_Zones = {
  next?: Zones;
  now: Zones;
  version: number;
};
export type Time = string;
export type TimelineStep = {
  amount?: Money | null;
  at: Time;
  by?: ChangedBy | null;
  by_account_id?: string | null;
  occurred_at?: Time | null;
  parts?: OrderPart[];
  what: TimelineWhat;
};
export type TimelineWhat = "order.pending" | "order.placed" | "order.accepted" | "order.preparing" | "order.ready" | "order.handed_off" | "order.completed" | "order.rejected" | "order.expired" | "order.cancelled" | "order.no_show" | "delivery.waiting" | "delivery.unassigned" | "delivery.offering" | "delivery.assigned" | "delivery.at_store" | "delivery.picked_up" | "delivery.at_door" | "delivery.delivered" | "delivery.failed" | "delivery.returning" | "delivery.returned" | "delivery.disposed" | "delivery.cancelled" | "delivery.lost" | "order.delayed" | "order.kitchen_due" | "substitution.proposed" | "substitution.answered" | "order.refunded" | "delivery.hand_over" | "order.remake" | "order.changed" | "order.ticket_changed" | "order.ready_undone" | "order.corrected" | "order.voucher_given";
export type TipFor = "courier" | "kitchen";
export type TipRequest = {
  amount: number;
  payment: Payment;
  to: TipFor;
};
export type Tokens = {
  access_token: string;
  expires_in: number;
  refresh_token: string;
};
export type Tracker = {
  active: boolean;
  heard_at?: Time | null;
  made_at?: Time | null;
};
export type Trail = {
  courier_id?: string | null;
  expires_at?: Time | null;
  order_id: string;
  points: TrailPoint[];
};
export type TrailPoint = {
  at: Time;
  point: Point;
};
export type TransferRequest = {
  to?: number | null;
};
export type TranslatedPart = {
  part: string;
  texts: number;
  translated: number;
};
export type TravelTable = NavFacts & {
  destinations: NavWaypoint[];
  durations: (number[])[];
  sources: NavWaypoint[];
};
export type TrialOutcome = "passed" | "failed" | "skipped" | "waits";
export type TrialStep = "hold" | "capture" | "refund" | "webhook" | "account" | "transfer";
export type TwilioUse = {
  countries: string[];
  daily_limit: number;
  sent_today: number;
};
export type UnassignRequest = {
  reason: string;
};
export type UnbanRequest = {
  account_id?: string | null;
  card?: string | null;
  courier_id?: string | null;
  device?: string | null;
  everywhere?: boolean;
  reason: string;
  restaurant_id?: string | null;
};
export type Uncollected = {
  amount: Money;
  orders: UncollectedOrder[];
};
export type UncollectedCause = "unpaid" | "not_charged" | "coupon" | "cash_with_courier" | "refunded" | "disputed";
export type UncollectedDecision = {
  amount: number;
  explanation?: string | null;
  order_id?: string | null;
  pay: boolean;
  payee: string;
  reason: string;
};
export type UncollectedOrder = {
  amount: Money;
  cause: UncollectedCause;
  number?: string | null;
  order_id?: string | null;
};
export type UnfitCourier = {
  courier_id: string;
  limits: VehicleLimits;
  reason: Misfit;
  vehicle: Vehicle;
};
export type UnsentMessage = {
  at: Time;
  channel: NoticeChannel;
  hint: string;
  text: string;
  title: string;
};
export type UnsentMessages = {
  messages: UnsentMessage[];
};
export type Unsettled = {
  data: Attempt[];
  has_more: boolean;
};
export type UploadedMap = {
  addresses: number;
  id: number;
  loaded: boolean;
  made_at: Time;
  name: string;
  roads_km: number;
  streets: number;
};
export type UsedCoupon = {
  amount: Money;
  coupon_id: string;
  keeps_rest?: boolean;
  tax?: Money | null;
};
export type UsualTaxes = {
  as_of: string;
  country: string;
  taxes: Taxes;
};
export type Vehicle = "foot" | "bicycle" | "scooter" | "car";
export type VehicleChoice = {
  limits: VehicleLimits;
  vehicle: Vehicle;
};
export type VehicleChoices = {
  data: VehicleChoice[];
};
export type VehicleLimits = {
  orders: number;
  portions: number;
  to_door_m: number;
  to_restaurant_m: number;
};
export type Verdicts = {
  allow: number;
  deny: number;
  review: number;
};
export type VerifyRequest = {
  code: string;
  locale?: string | null;
  login: string;
  name?: string | null;
  purpose: CodePurpose;
};
export type Voucher = {
  amount: Money;
  code: string;
  keeps_rest?: boolean;
  until?: Time | null;
};
export type VoucherRequest = {
  amount: number;
  order_id?: string | null;
  reason: string;
};
export type Vouchers = {
  data: Voucher[];
};
export type WaitingDeliveries = {
  data: Offer[];
};
export type WaitingPlace = {
  label: string;
  point: Point;
  restaurant_id: string;
  until: Time;
};
export type WaitsFor = "courier" | "signal";
export type WayToPay = {
  flow: MethodFlow;
  is_on: boolean;
  name: string;
  needs: PayerField[];
  type: string;
};
export type WayToPayRequest = {
  flow?: MethodFlow | null;
  is_on: boolean;
  name?: string | null;
  needs?: PayerField[] | null;
};
export type WaysToPay = {
  methods: WayToPay[];
};
export type Webhook = {
  cursor: string;
  delivered: number;
  failed: number;
  failing?: WebhookFailing | null;
  gaps: number;
  given_up: number;
  last_success_at?: Time | null;
  made_at: Time;
  off?: WebhookOff | null;
  old_secret_until?: Time | null;
  restaurant_id?: string | null;
  state: WebhookState;
  types: string[];
  url: string;
  version: number;
  waiting: number;
  webhook_id: string;
};
export type WebhookAttempt = {
  at: Time;
  event?: string | null;
  problem?: string | null;
  status?: number | null;
  taken: boolean;
  took_ms: number;
};
export type WebhookAttempts = {
  data: WebhookAttempt[];
};
export type WebhookChange = {
  state?: WebhookState | null;
  types?: string[] | null;
  url?: string | null;
};
export type WebhookFailing = {
  attempts: number;
  event: string;
  next_at: Time;
  since: Time;
};
export type WebhookOff = {
  at: Time;
  why: WebhookOffReason;
};
export type WebhookOffReason = "by_hand" | "failing" | "gone" | "right_ended";
export type WebhookState = "on" | "off";
export type WebhookWithSecret = Webhook & {
  secret: string;
};
export type Webhooks = {
  data: Webhook[];
};
export type When = "asap" | {
  slot: Time;
};
export type Why = "closed" | "closing" | "special" | "holiday" | "paused" | "off" | "not_approved";
export type WordExplained = {
  documents: number;
  field: string;
  section: string;
  typed: string;
  way: string;
  weight: number;
  word: string;
};
export type WorkedShift = {
  correction?: ShiftCorrection | null;
  cost?: Money | null;
  date: string;
  employed_s: number;
  is_running: boolean;
  last_delivery_at?: Time | null;
  needs_check: boolean;
  times: ShiftTimes;
  worked_s: number;
};
export type Workplace = {
  name: string;
  restaurant_id: string;
  role: StaffRole;
  unasked?: boolean;
};
export type Workplaces = {
  restaurants: Workplace[];
};
export type Zone = {
  area: Point[];
  fee?: DeliveryFee;
  name: string;
  zone_id?: string | null;
};
export type Zones = {
  effective_from?: Time | null;
  zones: Zone[];
};

/** Every request of the API. */
export type Routes = {
  "GET /health": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Health;
  };
  "GET /img/{name}": {
    path: { name: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "GET /map/{hash}/{level}/{x}/{tile}": {
    path: { hash: string; level: string; x: string; tile: string };
    query: None;
    headers: None;
    body: undefined;
    answer: MapTile;
  };
  "GET /metrics": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Blob | string;
  };
  "GET /ready": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Health;
  };
  "POST /v1/admin/account/{id}/vouchers": {
    path: { id: string };
    query: None;
    headers: None;
    body: VoucherRequest;
    answer: Vouchers;
  };
  "GET /v1/admin/accountant": {
    path: None;
    query: { from?: string; to?: string; tables_only?: boolean };
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "GET /v1/admin/accounts": {
    path: None;
    query: { q: string; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: PeopleFound;
  };
  "POST /v1/admin/accounts/{id}/clear-debt": {
    path: { id: string };
    query: None;
    headers: None;
    body: ClearDebtRequest;
    answer: Done;
  };
  "POST /v1/admin/accounts/{id}/reset-second-factor": {
    path: { id: string };
    query: None;
    headers: None;
    body: FactorResetRequest;
    answer: undefined;
  };
  "POST /v1/admin/accounts/{id}/return": {
    path: { id: string };
    query: None;
    headers: None;
    body: ReturnAccountRequest;
    answer: undefined;
  };
  "GET /v1/admin/accounts/{id}/tab": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Tab;
  };
  "POST /v1/admin/adjustments": {
    path: None;
    query: None;
    headers: None;
    body: AdjustmentRequest;
    answer: Booked;
  };
  "GET /v1/admin/applications": {
    path: None;
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: RestaurantApplications;
  };
  "GET /v1/admin/audit": {
    path: None;
    query: { from?: number; limit?: number };
    headers: None;
    body: undefined;
    answer: AuditEntry[];
  };
  "GET /v1/admin/audit/find": {
    path: None;
    query: { actor?: string; subject?: string; command?: string; from?: string; to?: string; newest_first?: boolean; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_AuditEntry;
  };
  "GET /v1/admin/audit/head": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: SignedHead;
  };
  "GET /v1/admin/balances": {
    path: None;
    query: { kind?: string; cursor?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Page_BalanceRow;
  };
  "GET /v1/admin/bans": {
    path: None;
    query: { kind?: BanKind; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Ban;
  };
  "POST /v1/admin/bans": {
    path: None;
    query: None;
    headers: None;
    body: BanRequest;
    answer: Done;
  };
  "PATCH /v1/admin/bans": {
    path: None;
    query: None;
    headers: None;
    body: AppealRequest;
    answer: Done;
  };
  "DELETE /v1/admin/bans": {
    path: None;
    query: None;
    headers: None;
    body: UnbanRequest;
    answer: Done;
  };
  "POST /v1/admin/bulk": {
    path: None;
    query: { dry_run?: boolean };
    headers: None;
    body: BulkRequest;
    answer: BulkAnswer;
  };
  "GET /v1/admin/checks/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: DocumentChecks;
  };
  "PUT /v1/admin/checks/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: DocumentChecks;
    answer: Done;
  };
  "GET /v1/admin/claims": {
    path: None;
    query: { state?: ClaimState[]; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Claim;
  };
  "POST /v1/admin/claims/{id}/settle": {
    path: { id: string };
    query: None;
    headers: None;
    body: SettleClaimRequest;
    answer: Claim;
  };
  "GET /v1/admin/cluster": {
    path: None;
    query: { node?: number };
    headers: None;
    body: undefined;
    answer: ClusterStatus;
  };
  "GET /v1/admin/cluster/backup": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: BackupStatus;
  };
  "POST /v1/admin/cluster/backup": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: BackupStatus;
  };
  "POST /v1/admin/cluster/backup/keep": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "GET /v1/admin/cluster/hash": {
    path: None;
    query: { node?: number; at?: number };
    headers: None;
    body: undefined;
    answer: StateHash;
  };
  "POST /v1/admin/cluster/hash": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Comparison;
  };
  "GET /v1/admin/cluster/invitations": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: ServerInvitations;
  };
  "POST /v1/admin/cluster/invitations": {
    path: None;
    query: None;
    headers: None;
    body: InviteServerRequest;
    answer: ServerInvitation;
  };
  "DELETE /v1/admin/cluster/invitations/{id}": {
    path: { id: number };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "GET /v1/admin/cluster/level": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: CityLevel;
  };
  "PUT /v1/admin/cluster/level/hold": {
    path: None;
    query: None;
    headers: None;
    body: HoldLevelRequest;
    answer: CityLevel;
  };
  "POST /v1/admin/cluster/level/raise": {
    path: None;
    query: None;
    headers: None;
    body: RaiseLevelRequest;
    answer: CityLevel;
  };
  "POST /v1/admin/cluster/lost-keys": {
    path: None;
    query: None;
    headers: None;
    body: LostKeysRequest;
    answer: ReplacedKeys;
  };
  "POST /v1/admin/cluster/nodes": {
    path: None;
    query: None;
    headers: None;
    body: AddNodeRequest;
    answer: undefined;
  };
  "DELETE /v1/admin/cluster/nodes/{id}": {
    path: { id: number };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/admin/cluster/nodes/{id}/promote": {
    path: { id: number };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/admin/cluster/open": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "POST /v1/admin/cluster/snapshot": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/admin/cluster/time/confirm": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "POST /v1/admin/cluster/time/set-back": {
    path: None;
    query: None;
    headers: None;
    body: SetTimeBackRequest;
    answer: Done;
  };
  "POST /v1/admin/cluster/transfer": {
    path: None;
    query: None;
    headers: None;
    body: TransferRequest;
    answer: undefined;
  };
  "GET /v1/admin/cold": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: ColdStatus;
  };
  "GET /v1/admin/cold/batches": {
    path: None;
    query: { cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_ColdBatch;
  };
  "POST /v1/admin/cold/run": {
    path: None;
    query: None;
    headers: None;
    body: ColdRunRequest;
    answer: Done;
  };
  "POST /v1/admin/cold/verify": {
    path: None;
    query: None;
    headers: None;
    body: ColdVerifyRequest;
    answer: ColdVerified;
  };
  "GET /v1/admin/coming-hours": {
    path: None;
    query: { hours?: number };
    headers: None;
    body: undefined;
    answer: ComingHours;
  };
  "PATCH /v1/admin/company": {
    path: None;
    query: None;
    headers: { "If-Match": string };
    body: CompanyChange;
    answer: CompanyWithTexts;
  };
  "GET /v1/admin/country": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_CountryTerms;
  };
  "PUT /v1/admin/country": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: CountryTerms;
    answer: TermsPut;
  };
  "GET /v1/admin/coupons": {
    path: None;
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Coupon;
  };
  "POST /v1/admin/coupons": {
    path: None;
    query: None;
    headers: None;
    body: CouponTerms;
    answer: Coupon;
  };
  "GET /v1/admin/coupons/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Coupon;
  };
  "PATCH /v1/admin/coupons/{id}": {
    path: { id: string };
    query: None;
    headers: { "If-Match"?: string | null };
    body: CouponTerms;
    answer: Coupon;
  };
  "POST /v1/admin/courier/{id}/approve": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "POST /v1/admin/courier/{id}/cash": {
    path: { id: string };
    query: None;
    headers: None;
    body: CashRequest;
    answer: Booked;
  };
  "POST /v1/admin/courier/{id}/reject": {
    path: { id: string };
    query: None;
    headers: None;
    body: RejectApplicationRequest;
    answer: Done;
  };
  "GET /v1/admin/couriers": {
    path: None;
    query: { all?: boolean; working?: boolean; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Courier;
  };
  "PUT /v1/admin/couriers/{id}/hourly-cost": {
    path: { id: string };
    query: None;
    headers: None;
    body: HourlyCostRequest;
    answer: Done;
  };
  "PATCH /v1/admin/couriers/{id}/hours": {
    path: { id: string };
    query: None;
    headers: None;
    body: HoursPatch;
    answer: Done;
  };
  "DELETE /v1/admin/couriers/{id}/quarantine": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "GET /v1/admin/day-start": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_DayStart;
  };
  "PUT /v1/admin/day-start": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: DayStart;
    answer: TermsPut;
  };
  "GET /v1/admin/decisions": {
    path: None;
    query: { all?: boolean; subject?: string; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_DecisionTask;
  };
  "POST /v1/admin/decisions/{id}/settle": {
    path: { id: string };
    query: None;
    headers: None;
    body: SettleDecisionRequest;
    answer: DecisionTask;
  };
  "GET /v1/admin/delivery/{id}/couriers": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: DeliveryCouriers;
  };
  "POST /v1/admin/delivery/{id}/direct": {
    path: { id: string };
    query: None;
    headers: None;
    body: DirectRequest;
    answer: Done;
  };
  "POST /v1/admin/delivery/{id}/hand-over": {
    path: { id: string };
    query: None;
    headers: None;
    body: CourierHandOverRequest;
    answer: Done;
  };
  "POST /v1/admin/delivery/{id}/offer": {
    path: { id: string };
    query: None;
    headers: None;
    body: OfferRequest;
    answer: Done;
  };
  "POST /v1/admin/delivery/{id}/remake": {
    path: { id: string };
    query: None;
    headers: None;
    body: RemakeRequest;
    answer: Done;
  };
  "POST /v1/admin/delivery/{id}/unassign": {
    path: { id: string };
    query: None;
    headers: None;
    body: UnassignRequest;
    answer: Done;
  };
  "GET /v1/admin/delivery/{id}/why": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: CourierReasons;
  };
  "GET /v1/admin/differences": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: OpenDifferences;
  };
  "POST /v1/admin/differences": {
    path: None;
    query: None;
    headers: None;
    body: RemedyRequest;
    answer: Done;
  };
  "GET /v1/admin/dispatch": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_DispatchTerms;
  };
  "PUT /v1/admin/dispatch": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: DispatchTerms;
    answer: TermsPut;
  };
  "POST /v1/admin/disruptions": {
    path: None;
    query: None;
    headers: None;
    body: DisruptionRequest;
    answer: Disruption;
  };
  "DELETE /v1/admin/disruptions/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "GET /v1/admin/disruptions/{id}/orders": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Page_Order;
  };
  "GET /v1/admin/fees": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_Fees;
  };
  "PUT /v1/admin/fees": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: Fees;
    answer: TermsPut;
  };
  "GET /v1/admin/fraud/cases": {
    path: None;
    query: { state?: FraudCaseState; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Case;
  };
  "POST /v1/admin/fraud/cases/{id}/decide": {
    path: { id: string };
    query: None;
    headers: None;
    body: DecideRequest;
    answer: Case;
  };
  "GET /v1/admin/fraud/rules": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Rules;
  };
  "PUT /v1/admin/fraud/rules": {
    path: None;
    query: { dry_run?: boolean; reason?: string };
    headers: { "If-Match": string };
    body: RuleSet;
    answer: RulesPut;
  };
  "GET /v1/admin/holidays": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_Holidays;
  };
  "PUT /v1/admin/holidays": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: Holidays;
    answer: TermsPut;
  };
  "GET /v1/admin/hours": {
    path: None;
    query: { from?: string; to?: string; courier_id?: string; all?: boolean; format?: string };
    headers: None;
    body: undefined;
    answer: HoursWorked;
  };
  "GET /v1/admin/languages": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: LanguageList;
  };
  "GET /v1/admin/languages/template": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: string;
  };
  "GET /v1/admin/languages/{tag}": {
    path: { tag: string };
    query: None;
    headers: None;
    body: undefined;
    answer: string;
  };
  "PUT /v1/admin/languages/{tag}": {
    path: { tag: string };
    query: None;
    headers: None;
    body: Blob;
    answer: LanguageState;
  };
  "DELETE /v1/admin/languages/{tag}": {
    path: { tag: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/admin/languages/{tag}/enable": {
    path: { tag: string };
    query: None;
    headers: None;
    body: undefined;
    answer: LanguageState;
  };
  "GET /v1/admin/ledger": {
    path: None;
    query: { holder?: string; order_id?: string; from?: string; to?: string; cursor?: string; limit?: number; format?: string };
    headers: None;
    body: undefined;
    answer: Page_LedgerRow;
  };
  "POST /v1/admin/mail/code": {
    path: None;
    query: None;
    headers: None;
    body: MailCodeRequest;
    answer: undefined;
  };
  "GET /v1/admin/mail/proof": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: MailProof;
  };
  "POST /v1/admin/mail/proof": {
    path: None;
    query: None;
    headers: None;
    body: MailProofRequest;
    answer: MailProof;
  };
  "GET /v1/admin/map": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: MapStatus;
  };
  "POST /v1/admin/map/uploads": {
    path: None;
    query: None;
    headers: None;
    body: NewMapUpload;
    answer: MapStatus;
  };
  "DELETE /v1/admin/map/uploads/{upload}": {
    path: { upload: number };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "PUT /v1/admin/map/uploads/{upload}/boundary": {
    path: { upload: number };
    query: None;
    headers: None;
    body: BoundaryChoice;
    answer: MapProgress;
  };
  "POST /v1/admin/map/uploads/{upload}/parts": {
    path: { upload: number };
    query: { offset: number };
    headers: None;
    body: Blob;
    answer: MapProgress;
  };
  "GET /v1/admin/map/uploads/{upload}/survey": {
    path: { upload: number };
    query: None;
    headers: None;
    body: undefined;
    answer: MapSurvey;
  };
  "GET /v1/admin/notices": {
    path: None;
    query: { state?: NoticeState; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Notice;
  };
  "GET /v1/admin/notices/channels": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: NoticeChannels;
  };
  "GET /v1/admin/notices/outbox": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Outbox;
  };
  "POST /v1/admin/notices/test": {
    path: None;
    query: None;
    headers: None;
    body: NoticeTestRequest;
    answer: NoticeTest;
  };
  "GET /v1/admin/notices/unsent": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: UnsentMessages;
  };
  "POST /v1/admin/notices/{id}/retry": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "POST /v1/admin/opening/confirm": {
    path: None;
    query: None;
    headers: None;
    body: ConfirmStepRequest;
    answer: OpeningChecklist;
  };
  "PUT /v1/admin/opening/meal-price": {
    path: None;
    query: None;
    headers: None;
    body: MealPriceRequest;
    answer: OpeningChecklist;
  };
  "POST /v1/admin/opening/open": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: OpeningChecklist;
  };
  "POST /v1/admin/order/{id}/cancel": {
    path: { id: string };
    query: { dry_run?: boolean };
    headers: None;
    body: AdminCancelRequest;
    answer: Done;
  };
  "POST /v1/admin/order/{id}/contact": {
    path: { id: string };
    query: None;
    headers: None;
    body: ShowContactRequest;
    answer: ContactList;
  };
  "POST /v1/admin/order/{id}/refund": {
    path: { id: string };
    query: None;
    headers: None;
    body: RefundRequest;
    answer: Refund;
  };
  "GET /v1/admin/order/{id}/trail": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Trail;
  };
  "POST /v1/admin/order/{order_id}/correct": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: DeliveredCorrection;
    answer: Order;
  };
  "GET /v1/admin/orders": {
    path: None;
    query: { state?: OrderState[]; account_id?: string; restaurant_id?: string; number?: string; date?: string; from?: string; to?: string; unanswered?: boolean; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Order;
  };
  "GET /v1/admin/orders/search": {
    path: None;
    query: { q: string };
    headers: None;
    body: undefined;
    answer: Page_Order;
  };
  "GET /v1/admin/overview": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Overview;
  };
  "GET /v1/admin/papers": {
    path: None;
    query: { kind?: PaperKind; restaurant_id?: string; payee?: string; from?: string; to?: string; cursor?: string; limit?: number; format?: string };
    headers: None;
    body: undefined;
    answer: Page_PaperRow;
  };
  "GET /v1/admin/payment-methods": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: WaysToPay;
  };
  "PUT /v1/admin/payment-methods/{type}": {
    path: { type: string };
    query: None;
    headers: None;
    body: WayToPayRequest;
    answer: WaysToPay;
  };
  "POST /v1/admin/payments/reconcile": {
    path: None;
    query: None;
    headers: None;
    body: ReconcileRequest;
    answer: ReconcileReport;
  };
  "POST /v1/admin/payments/trial": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: PaymentTrial;
  };
  "GET /v1/admin/payments/unsettled": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Unsettled;
  };
  "GET /v1/admin/payments/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: PaymentCase;
  };
  "GET /v1/admin/payments/{id}/evidence": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Evidence;
  };
  "POST /v1/admin/payments/{id}/retry": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Retried;
  };
  "GET /v1/admin/payout-accounts/{owner}": {
    path: { owner: string };
    query: { former?: boolean };
    headers: None;
    body: undefined;
    answer: PayoutAccount;
  };
  "PUT /v1/admin/payout-accounts/{owner}": {
    path: { owner: string };
    query: { former?: boolean };
    headers: None;
    body: BankAccountRequest;
    answer: PayoutAccount;
  };
  "GET /v1/admin/payout-preview": {
    path: None;
    query: { through?: string; keep_cash?: boolean; by_hand?: boolean; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: RunPreview;
  };
  "GET /v1/admin/payout-runs": {
    path: None;
    query: { cursor?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Page_RunView;
  };
  "POST /v1/admin/payout-runs": {
    path: None;
    query: None;
    headers: None;
    body: RunRequest;
    answer: RunView;
  };
  "GET /v1/admin/payout-runs/{id}": {
    path: { id: string };
    query: { format?: string };
    headers: None;
    body: undefined;
    answer: RunView;
  };
  "POST /v1/admin/payout-runs/{id}/cancel": {
    path: { id: string };
    query: None;
    headers: None;
    body: FailureRequest;
    answer: RunView;
  };
  "POST /v1/admin/payout-runs/{id}/file": {
    path: { id: string };
    query: None;
    headers: None;
    body: FileRequest;
    answer: Blob;
  };
  "POST /v1/admin/payout-runs/{id}/paid": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: RunView;
  };
  "GET /v1/admin/payouts": {
    path: None;
    query: { payee?: string; cursor?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Page_PayoutShown;
  };
  "POST /v1/admin/payouts": {
    path: None;
    query: None;
    headers: None;
    body: PayoutRequest;
    answer: PayoutShown;
  };
  "POST /v1/admin/payouts/{id}/fail": {
    path: { id: string };
    query: None;
    headers: None;
    body: FailureRequest;
    answer: PayoutShown;
  };
  "POST /v1/admin/payouts/{id}/paid": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: PayoutShown;
  };
  "POST /v1/admin/payouts/{id}/retry": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: PayoutShown;
  };
  "POST /v1/admin/people/{account_id}/contact": {
    path: { account_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: ContactList;
  };
  "POST /v1/admin/people/{account_id}/erase": {
    path: { account_id: string };
    query: None;
    headers: None;
    body: PersonRequest;
    answer: Erased;
  };
  "POST /v1/admin/people/{account_id}/export": {
    path: { account_id: string };
    query: None;
    headers: None;
    body: PersonRequest;
    answer: Archive;
  };
  "GET /v1/admin/plans": {
    path: None;
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Plans;
  };
  "GET /v1/admin/policy": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_Policy;
  };
  "PUT /v1/admin/policy": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: Policy;
    answer: TermsPut;
  };
  "GET /v1/admin/quality": {
    path: None;
    query: { kind?: QualityKind; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Quality;
  };
  "GET /v1/admin/quality/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Quality;
  };
  "POST /v1/admin/quality/{id}/action": {
    path: { id: string };
    query: None;
    headers: None;
    body: ActionRequest;
    answer: Quality;
  };
  "GET /v1/admin/recovery": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: RecoveryStatus;
  };
  "POST /v1/admin/recovery/file": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: RecoveryDownload;
  };
  "POST /v1/admin/recovery/proof": {
    path: None;
    query: None;
    headers: None;
    body: Blob;
    answer: RecoveryStatus;
  };
  "POST /v1/admin/recovery/replace-keys": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "GET /v1/admin/refunds/owed": {
    path: None;
    query: { cursor?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Page_OwedRefund;
  };
  "POST /v1/admin/refunds/{id}/paid": {
    path: { id: string };
    query: None;
    headers: None;
    body: RefundPaidRequest;
    answer: Refund;
  };
  "POST /v1/admin/replays": {
    path: None;
    query: None;
    headers: None;
    body: ReplayTrial;
    answer: Replay;
  };
  "GET /v1/admin/report": {
    path: None;
    query: { from?: string; to?: string; restaurant_id?: string; payee?: string; format?: string; table?: string };
    headers: None;
    body: undefined;
    answer: Report;
  };
  "GET /v1/admin/restaurant-costs": {
    path: None;
    query: { from?: string; to?: string; format?: string };
    headers: None;
    body: undefined;
    answer: RestaurantCosts;
  };
  "PUT /v1/admin/restaurant/{id}/agreement": {
    path: { id: string };
    query: None;
    headers: None;
    body: ShopAgreement;
    answer: Shop;
  };
  "POST /v1/admin/restaurant/{id}/approve": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "PUT /v1/admin/restaurant/{id}/commission": {
    path: { id: string };
    query: None;
    headers: None;
    body: CommissionRequest;
    answer: PayoutAccount;
  };
  "POST /v1/admin/restaurant/{id}/payments": {
    path: { id: string };
    query: None;
    headers: None;
    body: ShopPayment;
    answer: Booked;
  };
  "POST /v1/admin/restaurant/{id}/reject": {
    path: { id: string };
    query: None;
    headers: None;
    body: RejectApplicationRequest;
    answer: Done;
  };
  "GET /v1/admin/restaurants": {
    path: None;
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_RestaurantSummary;
  };
  "GET /v1/admin/reviews": {
    path: None;
    query: { hidden?: boolean; restaurant_id?: string; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_ModeratedReview;
  };
  "POST /v1/admin/reviews/{rating_id}/moderate": {
    path: { rating_id: string };
    query: None;
    headers: None;
    body: ModerateReviewRequest;
    answer: ModeratedReview;
  };
  "GET /v1/admin/roles": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Roles;
  };
  "PUT /v1/admin/roles/{account_id}": {
    path: { account_id: string };
    query: None;
    headers: None;
    body: RoleRequest;
    answer: Role;
  };
  "DELETE /v1/admin/roles/{account_id}": {
    path: { account_id: string };
    query: None;
    headers: None;
    body: RoleEnd;
    answer: Done;
  };
  "GET /v1/admin/rota": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: CityRota;
  };
  "PATCH /v1/admin/rota": {
    path: None;
    query: None;
    headers: None;
    body: CityRotaPatch;
    answer: Done;
  };
  "GET /v1/admin/search": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: SearchStats;
  };
  "GET /v1/admin/search/explain": {
    path: None;
    query: { q: string; lat: number; lng: number; cuisine?: string; diet?: string; without?: string; max_price?: number; fulfilment?: Fulfilment; at?: string; open_now?: boolean; max_fee?: number; max_minutes?: number; price_level?: string; min_rating?: number; offers?: boolean; sample?: boolean; sort?: string };
    headers: None;
    body: undefined;
    answer: Explained;
  };
  "POST /v1/admin/search/rebuild": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: SearchStats;
  };
  "GET /v1/admin/search/weights": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_SearchWeights;
  };
  "PUT /v1/admin/search/weights": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: SearchWeights;
    answer: TermsPut;
  };
  "GET /v1/admin/second-factor": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: FactorRequirement;
  };
  "PUT /v1/admin/second-factor": {
    path: None;
    query: None;
    headers: None;
    body: FactorRequirement;
    answer: FactorRequirement;
  };
  "GET /v1/admin/seller-report": {
    path: None;
    query: { year?: number };
    headers: None;
    body: undefined;
    answer: string;
  };
  "GET /v1/admin/seller-report/xml": {
    path: None;
    query: { year?: number; tax_number?: string; only_complete?: boolean };
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "GET /v1/admin/selling": {
    path: None;
    query: { with_limits?: boolean };
    headers: None;
    body: undefined;
    answer: TermsSection_Selling;
  };
  "PUT /v1/admin/selling": {
    path: None;
    query: { with_limits?: boolean; dry_run?: boolean };
    headers: { "If-Match": string };
    body: Selling;
    answer: TermsPut;
  };
  "GET /v1/admin/services": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: ServiceList;
  };
  "PUT /v1/admin/services/{service}": {
    path: { service: string };
    query: None;
    headers: { "If-Match"?: string | null };
    body: ServiceSettings;
    answer: ServiceResult;
  };
  "DELETE /v1/admin/services/{service}": {
    path: { service: string };
    query: None;
    headers: { "If-Match"?: string | null };
    body: undefined;
    answer: ServiceResult;
  };
  "POST /v1/admin/services/{service}/try": {
    path: { service: string };
    query: None;
    headers: None;
    body: ServiceSettings;
    answer: ServiceResult;
  };
  "GET /v1/admin/settings": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_Settings;
  };
  "PUT /v1/admin/settings": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: Settings;
    answer: TermsPut;
  };
  "POST /v1/admin/tax-payments": {
    path: None;
    query: None;
    headers: None;
    body: TaxPaymentRequest;
    answer: Booked;
  };
  "GET /v1/admin/taxes": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_Taxes;
  };
  "PUT /v1/admin/taxes": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: Taxes;
    answer: TermsPut;
  };
  "POST /v1/admin/uncollected-pay": {
    path: None;
    query: None;
    headers: None;
    body: UncollectedDecision;
    answer: Booked;
  };
  "GET /v1/admin/zones": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: TermsSection_Zones;
  };
  "PUT /v1/admin/zones": {
    path: None;
    query: { dry_run?: boolean };
    headers: { "If-Match": string };
    body: Zones;
    answer: TermsPut;
  };
  "GET /v1/autocomplete": {
    path: None;
    query: { q: string; lat: number; lng: number; fulfilment?: Fulfilment; open_now?: boolean; diet?: string; without?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Suggestions;
  };
  "GET /v1/calendars/{key}": {
    path: { key: string };
    query: None;
    headers: None;
    body: undefined;
    answer: string;
  };
  "GET /v1/carrying/{order_id}/{secret}": {
    path: { order_id: string; secret: string };
    query: None;
    headers: None;
    body: undefined;
    answer: CarriedOrder;
  };
  "POST /v1/carrying/{order_id}/{secret}": {
    path: { order_id: string; secret: string };
    query: None;
    headers: None;
    body: OwnDeliveryReport;
    answer: Done;
  };
  "GET /v1/city": {
    path: None;
    query: None;
    headers: { "If-None-Match"?: string | null };
    body: undefined;
    answer: City;
  };
  "GET /v1/city/rules": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: CityRules;
  };
  "GET /v1/claims": {
    path: None;
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Claim;
  };
  "GET /v1/company": {
    path: None;
    query: { version?: number };
    headers: None;
    body: undefined;
    answer: CompanyWithTexts;
  };
  "GET /v1/cuisines": {
    path: None;
    query: { lat: number; lng: number; q?: string; cuisine?: string; diet?: string; without?: string; max_price?: number; fulfilment?: Fulfilment; at?: string; open_now?: boolean; max_fee?: number; max_minutes?: number; price_level?: string; min_rating?: number; offers?: boolean; sample?: boolean; sort?: string; after?: number };
    headers: None;
    body: undefined;
    answer: Cuisines;
  };
  "GET /v1/decisions/{id}/{secret}": {
    path: { id: string; secret: string };
    query: None;
    headers: None;
    body: undefined;
    answer: DecisionView;
  };
  "POST /v1/decisions/{id}/{secret}/review": {
    path: { id: string; secret: string };
    query: None;
    headers: None;
    body: DecisionReviewRequest;
    answer: DecisionView;
  };
  "GET /v1/delivery/assignments": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Assignments;
  };
  "POST /v1/delivery/login": {
    path: None;
    query: None;
    headers: None;
    body: LoginRequest;
    answer: CourierLoginAnswer;
  };
  "POST /v1/delivery/signup": {
    path: None;
    query: None;
    headers: None;
    body: CourierSignupRequest;
    answer: Courier;
  };
  "GET /v1/delivery/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Courier;
  };
  "POST /v1/delivery/{id}/batch": {
    path: { id: string };
    query: None;
    headers: None;
    body: BatchRequest;
    answer: BatchAnswer;
  };
  "GET /v1/delivery/{id}/choices": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Page_OwnChoice;
  };
  "GET /v1/delivery/{id}/earnings": {
    path: { id: string };
    query: { from?: string; to?: string; cursor?: string; format?: string };
    headers: None;
    body: undefined;
    answer: Earnings;
  };
  "GET /v1/delivery/{id}/hours": {
    path: { id: string };
    query: { from?: string; to?: string };
    headers: None;
    body: undefined;
    answer: HoursWorked;
  };
  "GET /v1/delivery/{id}/live": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "PUT /v1/delivery/{id}/online": {
    path: { id: string };
    query: None;
    headers: { "Fd-Device"?: string | null };
    body: OnlineRequest;
    answer: Done;
  };
  "POST /v1/delivery/{id}/order/{order_id}/contact": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: ContactRequest;
    answer: Done;
  };
  "GET /v1/delivery/{id}/order/{order_id}/loss": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: DeliveryLoss;
  };
  "POST /v1/delivery/{id}/order/{order_id}/proof": {
    path: { id: string; order_id: string };
    query: { kind: ProofKind; fence?: number };
    headers: None;
    body: Blob;
    answer: ProofTaken;
  };
  "PATCH /v1/delivery/{id}/order/{order_id}/status": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: CourierStatusPatch;
    answer: Done;
  };
  "POST /v1/delivery/{id}/order/{order_id}/take": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "GET /v1/delivery/{id}/payout-account": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: PayoutAccount;
  };
  "PUT /v1/delivery/{id}/payout-account": {
    path: { id: string };
    query: None;
    headers: None;
    body: BankAccountRequest;
    answer: PayoutAccount;
  };
  "GET /v1/delivery/{id}/payouts": {
    path: { id: string };
    query: { cursor?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Page_PayoutShown;
  };
  "POST /v1/delivery/{id}/positions": {
    path: { id: string };
    query: None;
    headers: None;
    body: PositionsRequest;
    answer: PositionsTaken;
  };
  "GET /v1/delivery/{id}/quality": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Quality;
  };
  "POST /v1/delivery/{id}/reapply": {
    path: { id: string };
    query: None;
    headers: None;
    body: CourierSignupRequest;
    answer: Done;
  };
  "GET /v1/delivery/{id}/rota": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: CourierRota;
  };
  "PUT /v1/delivery/{id}/rota": {
    path: { id: string };
    query: None;
    headers: None;
    body: RotaRequest;
    answer: Done;
  };
  "GET /v1/delivery/{id}/route": {
    path: { id: string };
    query: { language?: string };
    headers: None;
    body: undefined;
    answer: CourierRoute;
  };
  "PUT /v1/delivery/{id}/rules": {
    path: { id: string };
    query: None;
    headers: None;
    body: CourierRulesRequest;
    answer: Done;
  };
  "PUT /v1/delivery/{id}/shift/end": {
    path: { id: string };
    query: None;
    headers: None;
    body: ShiftEndRequest;
    answer: Done;
  };
  "DELETE /v1/delivery/{id}/shift/end": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "PUT /v1/delivery/{id}/shift/next": {
    path: { id: string };
    query: None;
    headers: None;
    body: NextShift;
    answer: Done;
  };
  "DELETE /v1/delivery/{id}/shift/next": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "PATCH /v1/delivery/{id}/shifts": {
    path: { id: string };
    query: None;
    headers: None;
    body: ShiftPatch;
    answer: Done;
  };
  "GET /v1/delivery/{id}/stream": {
    path: { id: string };
    query: { with_state?: boolean; only_changes?: boolean; after?: string };
    headers: None;
    body: undefined;
    answer: EventStream;
  };
  "GET /v1/delivery/{id}/tracker": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Tracker;
  };
  "POST /v1/delivery/{id}/tracker": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: NewTracker;
  };
  "DELETE /v1/delivery/{id}/tracker": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "GET /v1/delivery/{id}/vehicles": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: VehicleChoices;
  };
  "GET /v1/delivery/{id}/waiting": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: WaitingDeliveries;
  };
  "GET /v1/disruptions": {
    path: None;
    query: { lat?: number; lng?: number };
    headers: None;
    body: undefined;
    answer: Disruptions;
  };
  "GET /v1/events": {
    path: None;
    query: { after?: string; types?: string; restaurant_id?: string; limit?: number; wait_s?: number };
    headers: None;
    body: undefined;
    answer: EventPage;
  };
  "GET /v1/events/stream": {
    path: None;
    query: { after?: string; types?: string; restaurant_id?: string };
    headers: None;
    body: undefined;
    answer: EventStream;
  };
  "GET /v1/first-operator": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: FirstOperatorState;
  };
  "POST /v1/first-operator": {
    path: None;
    query: None;
    headers: None;
    body: FirstOperatorRequest;
    answer: LoginAnswer;
  };
  "GET /v1/fleet/live": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/gateway/{name}": {
    path: { name: string };
    query: None;
    headers: None;
    body: Blob;
    answer: undefined;
  };
  "POST /v1/guest": {
    path: None;
    query: None;
    headers: None;
    body: GuestRequest;
    answer: SignupAnswer;
  };
  "POST /v1/images": {
    path: None;
    query: { private?: boolean };
    headers: None;
    body: Blob;
    answer: PictureTaken;
  };
  "GET /v1/images/{hash}": {
    path: { hash: string };
    query: { width?: number };
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "GET /v1/keys": {
    path: None;
    query: { restaurant_id?: string };
    headers: None;
    body: undefined;
    answer: Keys;
  };
  "POST /v1/keys": {
    path: None;
    query: None;
    headers: None;
    body: NewKey;
    answer: NewKeyAnswer;
  };
  "DELETE /v1/keys/{id}": {
    path: { id: string };
    query: { restaurant_id?: string };
    headers: None;
    body: undefined;
    answer: Done;
  };
  "GET /v1/languages/{tag}/{app}": {
    path: { tag: string; app: string };
    query: { version?: string };
    headers: None;
    body: undefined;
    answer: PackTexts;
  };
  "POST /v1/login": {
    path: None;
    query: None;
    headers: None;
    body: LoginRequest;
    answer: LoginAnswer;
  };
  "GET /v1/login/channels": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: LoginChannels;
  };
  "POST /v1/login/otp": {
    path: None;
    query: None;
    headers: None;
    body: LoginCodeRequest;
    answer: LoginCodeAnswer;
  };
  "POST /v1/login/otp/verify": {
    path: None;
    query: None;
    headers: None;
    body: CodeLoginRequest;
    answer: CodeLoginAnswer;
  };
  "POST /v1/logout": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/logout/all": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "GET /v1/me": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Me;
  };
  "PATCH /v1/me": {
    path: None;
    query: None;
    headers: { "If-Match"?: string | null };
    body: MeChange;
    answer: Me;
  };
  "DELETE /v1/me": {
    path: None;
    query: None;
    headers: None;
    body: EraseOwnRequest;
    answer: Erased;
  };
  "GET /v1/me/addresses": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: SavedAddresses;
  };
  "POST /v1/me/addresses": {
    path: None;
    query: None;
    headers: None;
    body: AddressRequest;
    answer: SavedAddress;
  };
  "PUT /v1/me/addresses/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: AddressRequest;
    answer: SavedAddress;
  };
  "DELETE /v1/me/addresses/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/me/contacts": {
    path: None;
    query: None;
    headers: None;
    body: NewContactRequest;
    answer: LoginWays;
  };
  "DELETE /v1/me/contacts": {
    path: None;
    query: None;
    headers: None;
    body: OwnContactRequest;
    answer: LoginWays;
  };
  "POST /v1/me/contacts/code": {
    path: None;
    query: None;
    headers: None;
    body: OwnContactRequest;
    answer: LoginCodeAnswer;
  };
  "GET /v1/me/decisions": {
    path: None;
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_DecisionView;
  };
  "POST /v1/me/decisions/{id}/review": {
    path: { id: string };
    query: None;
    headers: None;
    body: DecisionReviewRequest;
    answer: DecisionView;
  };
  "GET /v1/me/devices": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Devices;
  };
  "POST /v1/me/devices": {
    path: None;
    query: None;
    headers: None;
    body: DeviceRequest;
    answer: Device;
  };
  "DELETE /v1/me/devices/{device_id}": {
    path: { device_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/me/devices/{device_id}/test": {
    path: { device_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: NoticeTest;
  };
  "GET /v1/me/export": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Archive;
  };
  "POST /v1/me/export": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Archive;
  };
  "GET /v1/me/favourites": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Favourites;
  };
  "PUT /v1/me/favourites/restaurants/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "DELETE /v1/me/favourites/restaurants/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "PUT /v1/me/favourites/restaurants/{id}/dishes/{dish_id}": {
    path: { id: string; dish_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "DELETE /v1/me/favourites/restaurants/{id}/dishes/{dish_id}": {
    path: { id: string; dish_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "GET /v1/me/integrations": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: OwnIntegrations;
  };
  "POST /v1/me/invitations/accept": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Workplaces;
  };
  "POST /v1/me/link": {
    path: None;
    query: None;
    headers: None;
    body: LinkRequest;
    answer: ExchangeAnswer;
  };
  "GET /v1/me/login": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: LoginWays;
  };
  "GET /v1/me/notifications": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Notifications;
  };
  "PUT /v1/me/notifications": {
    path: None;
    query: None;
    headers: None;
    body: Notifications;
    answer: Notifications;
  };
  "PUT /v1/me/password": {
    path: None;
    query: None;
    headers: None;
    body: PasswordRequest;
    answer: Tokens;
  };
  "GET /v1/me/payment-methods": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: SavedPaymentMethods;
  };
  "POST /v1/me/payment-methods": {
    path: None;
    query: None;
    headers: None;
    body: PaymentMethodRequest;
    answer: SavedPaymentMethod;
  };
  "DELETE /v1/me/payment-methods/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "PUT /v1/me/payment-methods/{id}/default": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: SavedPaymentMethod;
  };
  "POST /v1/me/recovery-codes": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: RecoveryCodes;
  };
  "POST /v1/me/second-factor": {
    path: None;
    query: None;
    headers: None;
    body: NewFactorRequest;
    answer: RecoveryCodes;
  };
  "POST /v1/me/second-factor/setup": {
    path: None;
    query: None;
    headers: None;
    body: FactorSetupRequest;
    answer: FactorSetup;
  };
  "DELETE /v1/me/second-factor/{factor}": {
    path: { factor: number };
    query: None;
    headers: None;
    body: undefined;
    answer: LoginWays;
  };
  "GET /v1/me/sessions": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Sessions;
  };
  "DELETE /v1/me/sessions/{session_id}": {
    path: { session_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/me/short-session": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "GET /v1/me/vouchers": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: Vouchers;
  };
  "GET /v1/nav/nearest/{vehicle}/{coordinates}": {
    path: { vehicle: string; coordinates: string };
    query: { number?: number };
    headers: None;
    body: undefined;
    answer: NearestRoads;
  };
  "GET /v1/nav/route/{vehicle}/{coordinates}": {
    path: { vehicle: string; coordinates: string };
    query: { steps?: boolean; geometries?: string; overview?: string; annotations?: string; bearings?: string; language?: string };
    headers: None;
    body: undefined;
    answer: Directions;
  };
  "GET /v1/nav/table/{vehicle}/{coordinates}": {
    path: { vehicle: string; coordinates: string };
    query: { sources?: string; destinations?: string };
    headers: None;
    body: undefined;
    answer: TravelTable;
  };
  "POST /v1/notices/{id}/received": {
    path: { id: string };
    query: None;
    headers: None;
    body: ReceiptRequest;
    answer: undefined;
  };
  "POST /v1/notices/{id}/twilio/{attempt}": {
    path: { id: string; attempt: number };
    query: None;
    headers: { "X-Twilio-Signature": string };
    body: Blob;
    answer: undefined;
  };
  "GET /v1/opening": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: OpeningChecklist;
  };
  "POST /v1/order": {
    path: None;
    query: None;
    headers: { "Fd-Device"?: string | null };
    body: PlaceOrderRequest;
    answer: OrderPlaced;
  };
  "GET /v1/order/{order_id}": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Order;
  };
  "PATCH /v1/order/{order_id}": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: OrderPatch;
    answer: Order;
  };
  "POST /v1/order/{order_id}/addition": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: AdditionRequest;
    answer: Order;
  };
  "POST /v1/order/{order_id}/cancel": {
    path: { order_id: string };
    query: { dry_run?: boolean };
    headers: None;
    body: CancelRequest;
    answer: Done;
  };
  "GET /v1/order/{order_id}/claims": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Claim[];
  };
  "POST /v1/order/{order_id}/claims": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: ClaimRequest;
    answer: Claim;
  };
  "POST /v1/order/{order_id}/invoice-to": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: InvoiceTo;
    answer: Order;
  };
  "GET /v1/order/{order_id}/live": {
    path: { order_id: string };
    query: { after?: string };
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/order/{order_id}/messages": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: MessageRequest;
    answer: Order;
  };
  "GET /v1/order/{order_id}/papers": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Page_PaperRow;
  };
  "POST /v1/order/{order_id}/payment": {
    path: { order_id: string };
    query: None;
    headers: { "Fd-Device"?: string | null };
    body: RetryRequest;
    answer: PaymentShown;
  };
  "GET /v1/order/{order_id}/proof/{kind}": {
    path: { order_id: string; kind: string };
    query: { width?: number };
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "POST /v1/order/{order_id}/proposed-change": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: ChangeAnswer;
    answer: Order;
  };
  "GET /v1/order/{order_id}/receipt.pdf": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "POST /v1/order/{order_id}/reorder": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Reorder;
  };
  "GET /v1/order/{order_id}/status": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: OrderStatus;
  };
  "GET /v1/order/{order_id}/stream": {
    path: { order_id: string };
    query: { arrival?: boolean; with_state?: boolean; only_changes?: boolean; after?: string };
    headers: None;
    body: undefined;
    answer: EventStream;
  };
  "POST /v1/order/{order_id}/substitution": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: AnswerRequest;
    answer: Order;
  };
  "POST /v1/order/{order_id}/tip": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: TipRequest;
    answer: PaymentShown;
  };
  "GET /v1/orders": {
    path: None;
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Order;
  };
  "POST /v1/otp": {
    path: None;
    query: None;
    headers: None;
    body: CodeRequest;
    answer: undefined;
  };
  "POST /v1/otp/verify": {
    path: None;
    query: None;
    headers: None;
    body: VerifyRequest;
    answer: LoginAnswer;
  };
  "GET /v1/papers/{id}/deliveries": {
    path: { id: string };
    query: { format?: string };
    headers: None;
    body: undefined;
    answer: Page_InvoicedDelivery;
  };
  "GET /v1/papers/{id}/pdf": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "GET /v1/papers/{id}/xml": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "POST /v1/password/reset": {
    path: None;
    query: None;
    headers: None;
    body: ResetRequest;
    answer: LoginAnswer;
  };
  "GET /v1/payment-results/{payment_id}/{proof}": {
    path: { payment_id: string; proof: string };
    query: None;
    headers: None;
    body: undefined;
    answer: PaymentResult;
  };
  "GET /v1/places": {
    path: None;
    query: { q: string; lat?: number; lng?: number; limit?: number };
    headers: None;
    body: undefined;
    answer: PlacesFound;
  };
  "GET /v1/places/near": {
    path: None;
    query: { lat: number; lng: number; limit?: number };
    headers: None;
    body: undefined;
    answer: PlacesFound;
  };
  "POST /v1/quotes": {
    path: None;
    query: None;
    headers: None;
    body: QuoteRequest;
    answer: Quote;
  };
  "GET /v1/quotes/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Quote;
  };
  "POST /v1/rate/courier/{courier_id}": {
    path: { courier_id: string };
    query: None;
    headers: None;
    body: RateCourierRequest;
    answer: Rated;
  };
  "POST /v1/rate/order/{order_id}": {
    path: { order_id: string };
    query: None;
    headers: None;
    body: RateOrderRequest;
    answer: Rated;
  };
  "POST /v1/rate/{restaurant_id}": {
    path: { restaurant_id: string };
    query: None;
    headers: None;
    body: RateRequest;
    answer: Rated;
  };
  "GET /v1/recommendations": {
    path: None;
    query: { lat: number; lng: number; diet?: string; without?: string; fulfilment?: Fulfilment; at?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Recommendations;
  };
  "POST /v1/reports": {
    path: None;
    query: None;
    headers: None;
    body: ContentReportRequest;
    answer: ContentReported;
  };
  "POST /v1/restaurant": {
    path: None;
    query: None;
    headers: None;
    body: Profile;
    answer: RestaurantCreated;
  };
  "POST /v1/restaurant/login": {
    path: None;
    query: None;
    headers: None;
    body: LoginRequest;
    answer: StaffLoginAnswer;
  };
  "PUT /v1/restaurant/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: Profile;
    answer: Done;
  };
  "GET /v1/restaurant/{id}/alert-phone": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: AlertPhone;
  };
  "PUT /v1/restaurant/{id}/alert-phone": {
    path: { id: string };
    query: None;
    headers: None;
    body: AlertPhoneRequest;
    answer: AlertPhone;
  };
  "PUT /v1/restaurant/{id}/availability": {
    path: { id: string };
    query: None;
    headers: None;
    body: Availability;
    answer: Done;
  };
  "POST /v1/restaurant/{id}/callers": {
    path: { id: string };
    query: None;
    headers: None;
    body: CallerQuery;
    answer: KnownCaller;
  };
  "GET /v1/restaurant/{id}/cancellations": {
    path: { id: string };
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Order;
  };
  "PUT /v1/restaurant/{id}/capacity": {
    path: { id: string };
    query: None;
    headers: None;
    body: Capacity;
    answer: Done;
  };
  "GET /v1/restaurant/{id}/claims": {
    path: { id: string };
    query: { state?: ClaimState[]; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Claim;
  };
  "POST /v1/restaurant/{id}/claims/{claim_id}/answer": {
    path: { id: string; claim_id: string };
    query: None;
    headers: None;
    body: AnswerClaimRequest;
    answer: Claim;
  };
  "POST /v1/restaurant/{id}/closings": {
    path: { id: string };
    query: None;
    headers: None;
    body: ClosingRequest;
    answer: NextDays;
  };
  "DELETE /v1/restaurant/{id}/closings/{closing_id}": {
    path: { id: string; closing_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: NextDays;
  };
  "PUT /v1/restaurant/{id}/company": {
    path: { id: string };
    query: None;
    headers: None;
    body: RestaurantCompanyRequest;
    answer: PayoutAccount;
  };
  "POST /v1/restaurant/{id}/confirm-menu": {
    path: { id: string };
    query: None;
    headers: None;
    body: ConfirmMenuRequest;
    answer: Done;
  };
  "GET /v1/restaurant/{id}/coupons": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: OwnCoupons;
  };
  "POST /v1/restaurant/{id}/coupons": {
    path: { id: string };
    query: None;
    headers: None;
    body: CouponTerms;
    answer: Coupon;
  };
  "PATCH /v1/restaurant/{id}/coupons/{coupon_id}": {
    path: { id: string; coupon_id: string };
    query: None;
    headers: { "If-Match"?: string | null };
    body: CouponTerms;
    answer: Coupon;
  };
  "GET /v1/restaurant/{id}/deliveries": {
    path: { id: string };
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_RequestedDelivery;
  };
  "POST /v1/restaurant/{id}/deliveries": {
    path: { id: string };
    query: None;
    headers: None;
    body: NewDelivery;
    answer: RequestedDelivery;
  };
  "GET /v1/restaurant/{id}/deliveries/{order_id}": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: RequestedDelivery;
  };
  "PATCH /v1/restaurant/{id}/deliveries/{order_id}": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: DeliveryPatch;
    answer: RequestedDelivery;
  };
  "POST /v1/restaurant/{id}/deliveries/{order_id}/cancel": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: RequestedDelivery;
  };
  "GET /v1/restaurant/{id}/deliveries/{order_id}/proof/{kind}": {
    path: { id: string; order_id: string; kind: string };
    query: { width?: number };
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "POST /v1/restaurant/{id}/delivery-lists": {
    path: { id: string };
    query: { date?: string; arrive_between?: string; ready_at?: string; columns?: string; statuses?: string; sheet?: string; doors?: string };
    headers: None;
    body: Blob;
    answer: DeliveryList;
  };
  "POST /v1/restaurant/{id}/delivery-quotes": {
    path: { id: string };
    query: None;
    headers: None;
    body: DeliveryQuoteRequest;
    answer: DeliveryQuote;
  };
  "GET /v1/restaurant/{id}/earnings": {
    path: { id: string };
    query: { from?: string; to?: string; cursor?: string; format?: string };
    headers: None;
    body: undefined;
    answer: Earnings;
  };
  "GET /v1/restaurant/{id}/earnings/{order_id}": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: OrderEarnings;
  };
  "PUT /v1/restaurant/{id}/hours": {
    path: { id: string };
    query: None;
    headers: None;
    body: OpeningHours;
    answer: NextDays;
  };
  "POST /v1/restaurant/{id}/invitations": {
    path: { id: string };
    query: None;
    headers: None;
    body: InviteRequest;
    answer: InviteAnswer;
  };
  "DELETE /v1/restaurant/{id}/invitations/{number}": {
    path: { id: string; number: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "GET /v1/restaurant/{id}/live": {
    path: { id: string };
    query: { after?: string };
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "GET /v1/restaurant/{id}/menu": {
    path: { id: string };
    query: { or_empty?: boolean };
    headers: { "If-None-Match"?: string | null };
    body: undefined;
    answer: Menu;
  };
  "POST /v1/restaurant/{id}/menu": {
    path: { id: string };
    query: None;
    headers: None;
    body: MenuEdit;
    answer: MenuChanged;
  };
  "PUT /v1/restaurant/{id}/menu": {
    path: { id: string };
    query: None;
    headers: { "If-Match": string };
    body: MenuInput;
    answer: MenuChanged;
  };
  "PATCH /v1/restaurant/{id}/menu": {
    path: { id: string };
    query: None;
    headers: { "If-Match"?: string | null };
    body: MenuPatch;
    answer: MenuChanged;
  };
  "GET /v1/restaurant/{id}/menu/alcohol": {
    path: { id: string };
    query: { name?: string; category?: string; description?: string };
    headers: None;
    body: undefined;
    answer: AlcoholWords;
  };
  "DELETE /v1/restaurant/{id}/menu/dish/{dish_id}": {
    path: { id: string; dish_id: string };
    query: None;
    headers: { "If-Match"?: string | null };
    body: undefined;
    answer: MenuChanged;
  };
  "GET /v1/restaurant/{id}/menu/file": {
    path: { id: string };
    query: { semicolons?: boolean };
    headers: None;
    body: undefined;
    answer: string;
  };
  "POST /v1/restaurant/{id}/menu/file": {
    path: { id: string };
    query: { dry_run?: boolean; leave_out?: boolean; language?: string; currency?: string; columns?: string; codes?: string; heading_row?: number; sizes?: string; all_allergens?: boolean; mark_alcohol?: boolean; alcohol_confirmed?: boolean; alcohol?: string; sheet?: string };
    headers: None;
    body: Blob;
    answer: MenuFileTaken;
  };
  "POST /v1/restaurant/{id}/order/{order_id}/addition": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: AdditionAnswer;
    answer: Order;
  };
  "POST /v1/restaurant/{id}/order/{order_id}/courier": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "POST /v1/restaurant/{id}/order/{order_id}/delay": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: DelayRequest;
    answer: Done;
  };
  "POST /v1/restaurant/{id}/order/{order_id}/own-delivery": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: OwnDeliveryReport;
    answer: Order;
  };
  "POST /v1/restaurant/{id}/order/{order_id}/seen": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "PATCH /v1/restaurant/{id}/order/{order_id}/status": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: StaffStatusPatch;
    answer: Order;
  };
  "POST /v1/restaurant/{id}/order/{order_id}/substitution": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: ProposeRequest;
    answer: Order;
  };
  "POST /v1/restaurant/{id}/order/{order_id}/undo": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Order;
  };
  "GET /v1/restaurant/{id}/orders": {
    path: { id: string };
    query: { state?: OrderState[]; limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_Order;
  };
  "GET /v1/restaurant/{id}/papers": {
    path: { id: string };
    query: { kind?: PaperKind; from?: string; to?: string; cursor?: string; limit?: number; format?: string };
    headers: None;
    body: undefined;
    answer: Page_PaperRow;
  };
  "GET /v1/restaurant/{id}/payout-account": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: PayoutAccount;
  };
  "PUT /v1/restaurant/{id}/payout-account": {
    path: { id: string };
    query: None;
    headers: None;
    body: BankAccountRequest;
    answer: PayoutAccount;
  };
  "POST /v1/restaurant/{id}/payout-account/connect": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: ConnectLink;
  };
  "POST /v1/restaurant/{id}/payout-account/connect/check": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: PayoutAccount;
  };
  "GET /v1/restaurant/{id}/payouts": {
    path: { id: string };
    query: { cursor?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Page_PayoutShown;
  };
  "POST /v1/restaurant/{id}/phone-orders": {
    path: { id: string };
    query: None;
    headers: None;
    body: PhoneOrderRequest;
    answer: Order;
  };
  "POST /v1/restaurant/{id}/phone-orders/{order_id}/cash": {
    path: { id: string; order_id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Order;
  };
  "GET /v1/restaurant/{id}/quality": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Quality;
  };
  "POST /v1/restaurant/{id}/reapply": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "GET /v1/restaurant/{id}/report": {
    path: { id: string };
    query: { from?: string; to?: string; format?: string; table?: string };
    headers: None;
    body: undefined;
    answer: Report;
  };
  "GET /v1/restaurant/{id}/reviews": {
    path: { id: string };
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Page_ModeratedReview;
  };
  "POST /v1/restaurant/{id}/reviews/{rating_id}/reply": {
    path: { id: string; rating_id: string };
    query: None;
    headers: None;
    body: ReplyRequest;
    answer: Done;
  };
  "POST /v1/restaurant/{id}/reviews/{rating_id}/report": {
    path: { id: string; rating_id: string };
    query: None;
    headers: None;
    body: ReportReviewRequest;
    answer: Done;
  };
  "GET /v1/restaurant/{id}/setup": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: RestaurantSetup;
  };
  "GET /v1/restaurant/{id}/shop": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Shop;
  };
  "PATCH /v1/restaurant/{id}/shop": {
    path: { id: string };
    query: None;
    headers: None;
    body: ShopPatch;
    answer: Shop;
  };
  "GET /v1/restaurant/{id}/staff": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: StaffList;
  };
  "POST /v1/restaurant/{id}/staff": {
    path: { id: string };
    query: None;
    headers: None;
    body: StaffRequest;
    answer: Done;
  };
  "GET /v1/restaurant/{id}/standing-deliveries": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Page_StandingDelivery;
  };
  "POST /v1/restaurant/{id}/standing-deliveries": {
    path: { id: string };
    query: None;
    headers: None;
    body: StandingRule;
    answer: StandingDelivery;
  };
  "PUT /v1/restaurant/{id}/standing-deliveries/{standing_id}": {
    path: { id: string; standing_id: string };
    query: { booked?: string };
    headers: { "If-Match"?: string | null };
    body: StandingRule;
    answer: StandingDelivery;
  };
  "DELETE /v1/restaurant/{id}/standing-deliveries/{standing_id}": {
    path: { id: string; standing_id: string };
    query: { booked?: string };
    headers: None;
    body: undefined;
    answer: StandingEnded;
  };
  "POST /v1/restaurant/{id}/standing-deliveries/{standing_id}/failures": {
    path: { id: string; standing_id: string };
    query: None;
    headers: None;
    body: FailureDecision;
    answer: StandingDelivery;
  };
  "GET /v1/restaurant/{id}/stock": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: StockList;
  };
  "PATCH /v1/restaurant/{id}/stock": {
    path: { id: string };
    query: None;
    headers: None;
    body: StockPatch;
    answer: StockResults;
  };
  "GET /v1/restaurant/{id}/stream": {
    path: { id: string };
    query: { with_state?: boolean; only_changes?: boolean; after?: string };
    headers: None;
    body: undefined;
    answer: EventStream;
  };
  "GET /v1/restaurant/{id}/taxes": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Taxes;
  };
  "GET /v1/restaurants": {
    path: None;
    query: { lat: number; lng: number; cuisine?: string; diet?: string; without?: string; max_price?: number; fulfilment?: Fulfilment; at?: string; open_now?: boolean; max_fee?: number; max_minutes?: number; price_level?: string; min_rating?: number; offers?: boolean; sample?: boolean; sort?: string; limit?: number; cursor?: string; offset?: number; after?: number };
    headers: None;
    body: undefined;
    answer: Page_RestaurantSummary;
  };
  "GET /v1/restaurants/{id}": {
    path: { id: string };
    query: { lat?: number; lng?: number };
    headers: None;
    body: undefined;
    answer: Restaurant;
  };
  "GET /v1/restaurants/{id}/menu": {
    path: { id: string };
    query: { or_empty?: boolean };
    headers: { "If-None-Match"?: string | null };
    body: undefined;
    answer: Menu;
  };
  "GET /v1/restaurants/{id}/offers": {
    path: { id: string };
    query: { fulfilment?: Fulfilment; at?: string };
    headers: None;
    body: undefined;
    answer: RestaurantOffers;
  };
  "GET /v1/restaurants/{id}/recommendations": {
    path: { id: string };
    query: { with?: string; diet?: string; without?: string; fulfilment?: Fulfilment; at?: string; limit?: number };
    headers: None;
    body: undefined;
    answer: Recommendations;
  };
  "GET /v1/restaurants/{id}/reviews": {
    path: { id: string };
    query: { limit?: number; cursor?: string };
    headers: None;
    body: undefined;
    answer: Reviews;
  };
  "GET /v1/restaurants/{id}/slots": {
    path: { id: string };
    query: { fulfilment?: Fulfilment; lat?: number; lng?: number; days?: number };
    headers: None;
    body: undefined;
    answer: Slots;
  };
  "GET /v1/search": {
    path: None;
    query: { q: string; lat: number; lng: number; cuisine?: string; diet?: string; without?: string; max_price?: number; fulfilment?: Fulfilment; at?: string; open_now?: boolean; max_fee?: number; max_minutes?: number; price_level?: string; min_rating?: number; offers?: boolean; sample?: boolean; sort?: string; limit?: number; cursor?: string; offset?: number; after?: number };
    headers: None;
    body: undefined;
    answer: SearchAnswer;
  };
  "GET /v1/sellers/{id}/tax-details": {
    path: { id: string };
    query: { former?: boolean };
    headers: None;
    body: undefined;
    answer: SellerDetails;
  };
  "PUT /v1/sellers/{id}/tax-details": {
    path: { id: string };
    query: { former?: boolean };
    headers: None;
    body: SellerDetails;
    answer: SellerDetails;
  };
  "GET /v1/sellers/{id}/yearly-report": {
    path: { id: string };
    query: { year?: number; former?: boolean; format?: string };
    headers: None;
    body: undefined;
    answer: SellerYear;
  };
  "POST /v1/signup": {
    path: None;
    query: None;
    headers: None;
    body: SignupRequest;
    answer: SignupAnswer;
  };
  "POST /v1/token/exchange": {
    path: None;
    query: None;
    headers: None;
    body: ExchangeRequest | Blob;
    answer: ExchangeAnswer;
  };
  "POST /v1/token/refresh": {
    path: None;
    query: None;
    headers: None;
    body: RefreshRequest;
    answer: Tokens;
  };
  "GET /v1/track/osmand": {
    path: None;
    query: None;
    headers: None;
    body: undefined;
    answer: undefined;
  };
  "POST /v1/track/osmand": {
    path: None;
    query: None;
    headers: None;
    body: Blob;
    answer: undefined;
  };
  "POST /v1/track/owntracks": {
    path: None;
    query: None;
    headers: None;
    body: Record<string, unknown>;
    answer: string[];
  };
  "GET /v1/tracking/{order_id}/{secret}": {
    path: { order_id: string; secret: string };
    query: None;
    headers: None;
    body: undefined;
    answer: GuestOrder;
  };
  "POST /v1/tracking/{order_id}/{secret}/payment": {
    path: { order_id: string; secret: string };
    query: None;
    headers: None;
    body: RetryRequest;
    answer: Done;
  };
  "GET /v1/tracking/{order_id}/{secret}/receipt.pdf": {
    path: { order_id: string; secret: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Blob;
  };
  "GET /v1/webhooks": {
    path: None;
    query: { restaurant_id?: string };
    headers: None;
    body: undefined;
    answer: Webhooks;
  };
  "POST /v1/webhooks": {
    path: None;
    query: None;
    headers: None;
    body: NewWebhook;
    answer: WebhookWithSecret;
  };
  "GET /v1/webhooks/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Webhook;
  };
  "PATCH /v1/webhooks/{id}": {
    path: { id: string };
    query: None;
    headers: { "If-Match"?: string | null };
    body: WebhookChange;
    answer: Webhook;
  };
  "DELETE /v1/webhooks/{id}": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: Done;
  };
  "GET /v1/webhooks/{id}/attempts": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: WebhookAttempts;
  };
  "POST /v1/webhooks/{id}/replay": {
    path: { id: string };
    query: None;
    headers: None;
    body: ReplayRequest;
    answer: Webhook;
  };
  "POST /v1/webhooks/{id}/rotate": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: WebhookWithSecret;
  };
  "POST /v1/webhooks/{id}/test": {
    path: { id: string };
    query: None;
    headers: None;
    body: undefined;
    answer: WebhookAttempt;
  };
};
