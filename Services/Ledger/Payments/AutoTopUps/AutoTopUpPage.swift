import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The reader's own automatic top-up of a child's account: how it stands, the button that stops it, and setting it up.
struct AutoTopUpPage: Page {
    /// A consent that is in force or paused.
    struct Standing: Encodable, Sendable {
        let isPaused: Bool
        /// Whether an order about the pupil keeps it from holding.
        let isSuspended: Bool
        let rule: String
        let source: String
        let month: String
        /// The debit that is announced.
        let coming: String?
        let trouble: String?
        let agreed: String
        let terms: [String]
        /// Why it is paused, and what a yes would lead to.
        let pause: [String]
    }

    /// A card or account that the bank has not saved yet.
    struct Linking: Encodable, Sendable {
        let bankAddress: String?
    }

    /// The terms of the chosen sums, to be agreed to.
    struct Offer: Encodable, Sendable {
        let id: UUID
        let below: String
        let amount: String
        let cap: String
        let fee: Int64
        let terms: [String]
        let fields: [Field]
        let isTicked: Bool
        let notTicked: String?
    }

    static let template = "auto-top-up/show"
    let title: String
    let section = "money"
    let purse: Purse
    let path: String
    let stopPath: String
    let resumePath: String
    let standing: Standing?
    let linking: Linking?
    /// Why his latest consent has ended.
    let ended: String?
    let isTaken: Bool
    let trial: String?
    /// Whether another adult has one for this child too.
    let isShared: Bool
    /// The sums to choose; empty while an offer is shown or the bank is waited for.
    let fields: [Field]
    let isFolded: Bool
    let offer: Offer?
    let debits: [String]
}

extension AutoTopUpPage {
    private struct Reading: Sendable {
        let account: Account
        let outlook: AccountOutlook
        let terms: CardTerms
        let shop: SchoolShop?
        let payee: DebitingPayee
        /// Everybody's that have not ended, and the reader's latest.
        let topUps: [AutoTopUp]
        let debits: [AutoDebit]
        let taken: Money
        /// Whether an order ends the pupil's stay or the reader's rights before the debit that he was warned of.
        let isDebitOff: Bool

        init?(_ child: UUID, _ payer: UUID, _ shops: CardShops?, in tx: borrowing Transaction, at now: Date) throws {
            guard let account = try tx.account(of: child, at: now), !account.isStaff else { return nil }
            self.account = account
            outlook = try tx.outlook(of: account.id, on: account.today)
            terms = try tx.cardTerms(of: account.schoolID)
            shop = try tx.schoolShop(of: account.schoolID, among: shops)
            payee = try DebitingPayee(of: account, shops, in: tx)
            let latest: SQL = """
                select last.id from auto_top_up last where last.account_id = \(account.id) and last.by_id = \(payer)
                order by last.ended_at desc, last.agreed_at desc limit 1
                """
            topUps = try AutoTopUp.all(
                where: "account_id = \(account.id) and (state <> 'ended' or id = (\(latest)))", in: tx)
            debits = try AutoDebit.all(
                where: "account_id = \(account.id) and by_id = \(payer) and state <> 'dropped'", limit: 5, in: tx)
            taken = try AutoDebit.taken(from: payer, for: account, in: tx)
            if let warned = debits.first(where: { $0.state == .warned }), let own = topUps.first(where: { $0.id == warned.topUpID }) {
                isDebitOff = try ReviewAutoTopUps.lapses(own, of: account, by: account.zone.day(of: warned.dueAt), in: tx)
            } else {
                isDebitOff = false
            }
        }
    }

    /// - Parameter isFromBank: the page reloads itself while the bank is waited for, so it has no form then.
    init(
        for visit: Visit, _ database: Database, _ shops: CardShops?, errors: FieldErrors? = nil,
        isFromBank: Bool = false
    ) async throws {
        let child: UUID = try visit.uuid("child")
        let payer: UUID = visit.viewer.personID
        guard let read = try await database.read({ try Reading(child, payer, shops, in: $0, at: visit.now) }) else {
            throw Problem.notFound
        }
        let words = AutoTopUpWords(visit: visit)
        let own: [AutoTopUp] = read.topUps.filter { $0.payer == payer }
        let current: AutoTopUp? = own.first(where: \.stands)
        title = visit.tr("Automatic top-up")
        purse = Purse(read.account, outlook: read.outlook, for: visit)
        path = Routes.address("/ledger/children/{child}/auto-top-up", child)
        stopPath = Routes.address("/ledger/children/{child}/auto-top-up/stop", child)
        resumePath = Routes.address("/ledger/children/{child}/auto-top-up/resumption", child)
        linking = own.first { $0.state == .linking }.map { Linking(bankAddress: $0.linkAt) }
        ended = own.first { $0.state == .ended }.flatMap { $0.cause.flatMap(words.sentence) ?? $0.intervention.map(words.sentence(about:)) }
        isTaken = read.shop?.takesPayments == true && read.terms.isOpen && read.account.isOpen
        trial = isTaken && read.shop?.isPlay == true ? visit.trialWords : nil
        isShared = read.topUps.contains { $0.payer != payer && $0.stands && $0.suspendedUntil == nil }
        standing = current.map { Self.standing($0, read, words) }

        let inputs = AutoTopUpInputs()
        let sent = try await FormRenderer(for: visit, errors: errors)
        let reader: FormReader = sent.reader ?? visit.queryReader
        let isChosen: Bool = sent.reader != nil || reader.has(inputs.amount)
        var wrong = FieldErrors()
        let sums: AutoTopUp.Sums? = isChosen ? inputs.read(reader, noting: &wrong) : nil
        let fee: Money = sums.map { CardRules.fee(of: $0.amount, at: read.terms.fee) } ?? .zero
        if let sums, sums.amount + fee > sums.cap {
            wrong[inputs.cap] = visit.tr("The limit must cover at least one debit: %@.", visit.money(sums.amount + fee))
        }
        let isOffered: Bool = isTaken && wrong[inputs.cap] == nil
        offer = isOffered ? sums.map { Self.offer($0, fee: fee, instead: current, read, sent) } : nil
        let form = FormRenderer(for: visit, typed: isChosen ? reader.form : nil, errors: wrong)
        let shown: AutoTopUp.Sums = current?.sums ?? AutoTopUpInputs.usual
        let asksSums: Bool = isTaken && offer == nil && !(isFromBank && linking != nil)
        let sumFields: [Field] = [
            form.field(inputs.below, shown.below), form.field(inputs.amount, shown.amount),
            form.field(inputs.cap, shown.cap),
        ]
        fields = asksSums ? sumFields : []
        isFolded = current != nil && current?.suspendedUntil == nil && !isChosen
        debits = read.debits.compactMap { words.line($0, in: read.account.zone) }
    }

    private static func standing(_ topUp: AutoTopUp, _ read: Reading, _ words: AutoTopUpWords) -> Standing {
        let visit: Visit = words.visit
        let zone: SchoolZone = read.account.zone
        let coming: AutoDebit? = read.debits.first { $0.state == .announced || $0.state == .warned }
        let next: Money = topUp.sums.amount + CardRules.fee(of: topUp.sums.amount, at: read.terms.fee)
        var trouble: String?
        let isSuspended: Bool = topUp.suspendedUntil != nil || !read.account.isOpen
        if isSuspended {
            trouble =
                read.account.isOpen
                ? visit.tr("It does not apply at the child's new school, so nothing is debited. Set it up again.")
                : visit.tr("The pupil has left the school, and nothing is debited. If the order is cancelled, it works again.")
        } else if let coming, coming.state == .announced, visit.now > coming.announcedAt + 600 {
            trouble = visit.tr(
                "We could not warn you, so nothing is debited. Confirm your e-mail, or turn on notifications.")
        } else if read.taken + next > topUp.sums.cap, coming == nil {
            trouble = visit.tr(
                "Another debit would exceed your limit for this month. Top up yourself, or raise the limit.")
        } else if topUp.state == .active, topUp.refusals > 0, let reason = read.debits.first(where: { $0.state == .refused })?.reason,
            case .onceMore(let cause) = AutoTopUpRules.Refusal(reason)
        {
            let again: String = visit.tr("We will try again the next day, and warn you first.")
            trouble = words.sentence(cause).map { coming == nil ? "\($0) \(again)" : $0 }
        }
        var pause: [String] = topUp.state == .paused && !isSuspended ? [words.pause(of: topUp)] : []
        if !pause.isEmpty, read.account.free < topUp.sums.below, read.taken + next <= topUp.sums.cap {
            pause.append(visit.tr("The balance is low now: if you go on, we will warn you and take %@.", visit.money(next)))
        }
        return Standing(
            isPaused: topUp.state == .paused && !isSuspended, isSuspended: isSuspended,
            rule: visit.tr(
                "Add %@ when the balance is below %@", visit.money(topUp.sums.amount), visit.money(topUp.sums.below)),
            source: words.source(of: topUp),
            month: visit.tr("This month: %@ of %@", visit.money(read.taken), visit.money(topUp.sums.cap)),
            coming: coming.flatMap { debit in
                debit.state == .warned && !isSuspended && !read.isDebitOff
                    ? visit.tr("We will take %@: %@.", visit.money(debit.total), words.moment(debit.dueAt, in: zone))
                    : nil
            },
            trouble: trouble, agreed: visit.tr("Your consent: %@", words.moment(topUp.agreedAt, in: zone)),
            terms: topUp.terms.split(separator: "\n").map(String.init), pause: pause)
    }

    private static func offer(
        _ sums: AutoTopUp.Sums, fee: Money, instead current: AutoTopUp?, _ read: Reading, _ form: FormRenderer
    ) -> Offer {
        let visit: Visit = form.visit
        let words = AutoTopUpWords(visit: visit)
        let inputs = ConsentInputs()
        var sources: [(value: AgreeToAutoTopUp.Source, title: String)] = [(.card, visit.tr("Link a bank card"))]
        if read.shop?.takesSBP == true { sources.append((.sbp, visit.tr("Link an account through SBP"))) }
        if let current, current.shop == read.shop?.number { sources.insert((.saved, words.source(of: current)), at: 0) }
        let email: [Field] = read.terms.receipts ? [form.field(inputs.email, current?.receiptEmail)] : []
        return Offer(
            id: .v7(at: visit.now), below: sums.below.typed, amount: sums.amount.typed, cap: sums.cap.typed,
            fee: fee.kopecks, terms: words.terms(sums, fee: fee, account: read.account.number, payee: read.payee),
            fields: [form.field(inputs.source, sources[0].value, among: sources)] + email,
            isTicked: form.reader?[inputs.agrees] == true && form.errors[inputs.agrees] == nil,
            notTicked: form.errors[inputs.agrees])
    }
}
