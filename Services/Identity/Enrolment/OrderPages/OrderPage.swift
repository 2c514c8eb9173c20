import Events
import Foundation
import Kernel
import Postgres
import Web

/// An order with its lines, as it is shown and printed.
struct StoredOrder: Sendable {
    let id: UUID
    let school: SchoolOfOrders
    let paper: SignedPaper
    let isCancelled: Bool
    let lines: [ListedLine]
    let head: PaperHead

    /// - Throws: `Problem.notFound` for an order of another school.
    init(_ visit: Visit, in tx: borrowing Transaction) throws {
        let id = try visit.uuid("order")
        let school = try SchoolOfOrders(visit, in: tx)
        let found = try tx.first(
            "select number, signed_on, cancelled_at is not null from pupil_order where id = \(id) and school_id = \(school.id)",
            as: String.self, Day.self, Bool.self)
        guard let (number, day, isCancelled) = found else { throw Problem.notFound }
        (self.id, self.school, paper, self.isCancelled) = (id, school, SignedPaper(number: number, day: day), isCancelled)
        lines = try ListedLine.all(of: school.id, where: "l.order_id = \(id)", in: tx)
        head = try PaperHead(of: id, table: "pupil_order", in: tx)
    }

    /// Whether a name or the letterhead has changed since the order was written.
    var isOutdated: Bool { !isCancelled && (head.isOutdated || standing.contains { $0.presentName != nil }) }

    /// The lines that are not cancelled; all lines if the whole order is cancelled.
    var standing: [ListedLine] { lines.filter { isCancelled || $0.line.state != .cancelled } }
}

/// What cancelling some lines would do to their pupils, for the partial `orders/cancel`.
struct Cancelling: Encodable, Sendable {
    let effects: [String]
    /// What holds again for the pupils who are put back; nil if nobody is.
    let restored: String?
    /// What may be lost, because a pupil who is put back was moved longer ago than ``held``.
    let warning: String?
    /// The addresses of Ledger's fragments about the meals charged since the movements that are taken back.
    let charges: [String]
    /// The label of the tick that leaves the pupils where they are.
    let keeping: String
    let button: String

    /// How long Journal and Notifier hold a pupil's seats and slots after they have heard of his move.
    private static let held: TimeInterval = 7 * 86_400

    /// Nil where there is nothing to cancel here.
    init?(_ lines: [ListedLine], button: String, _ visit: Visit, in tx: borrowing Transaction) throws {
        let own = lines.filter { $0.line.state != .cancelled && $0.line.changeID == nil }
        guard !own.isEmpty else { return nil }
        var histories = try PupilHistories(of: own.map(\.line.personID), locking: false, in: tx)
        let open = try histories.openClasses(in: tx)
        let ids = Set(own.map(\.line.id))
        var kept: Set<UUID> = []
        for pupil in Array(histories.changed.keys) {
            kept.formUnion((histories.changed[pupil]?.cancel(ids, keepingPlace: false, open: open) ?? []).map(\.id))
        }
        effects = own.map { Self.effect(on: $0, stays: kept.contains($0.line.id), visit) }
        let undone: [OrderLine] = own.map(\.line).filter {
            $0.state == .done && $0.kind != .enrolment && $0.fromClassID != $0.toClassID && !kept.contains($0.id)
        }
        restored =
            undone.isEmpty
            ? nil
            : visit.tr(
                "Groups, clubs, bookings, contracts, meal orders and automatic top-up hold again. Slots at parents' evenings and seats in courses and programmes are held for seven days."
            )
        warning =
            undone.contains { visit.now.timeIntervalSince($0.doneAt ?? visit.now) > Self.held }
            ? visit.tr(
                "More than seven days have passed, so slots and seats may have been released. They do not come back; the family is told what was lost."
            )
            : nil
        let past: [OrderLine] = own.map(\.line).filter { $0.state == .done && $0.effectiveOn < visit.today && !kept.contains($0.id) }
        charges = try Self.addressesOfCharges(after: past, at: visit.uuid("school"))
        keeping =
            own.contains { $0.line.orderID != nil }
            ? visit.tr("Only the paper is wrong: the movement stands, and waits for another number")
            : visit.tr("The movement stands, but needs no order")
        self.button = button
    }

    /// Returns one address for each day and hundred pupils, because the proxy limits an address's length.
    private static func addressesOfCharges(after lines: [OrderLine], at school: UUID) -> [String] {
        Dictionary(grouping: lines, by: \.effectiveOn).sorted { $0.key < $1.key }.flatMap { day, own -> [String] in
            let address: String = Routes.address("/ledger/schools/{school}/touched-charges/order", school, query: ["day": day])
            return stride(from: 0, to: own.count, by: 100).map { start -> String in
                address + own.dropFirst(start).prefix(100).map { "&pupil=\($0.personID.text)" }.joined()
            }
        }
    }

    private static func effect(on listed: ListedLine, stays: Bool, _ visit: Visit) -> String {
        let line = listed.line
        let name = listed.name.listed
        guard line.state == .done else { return visit.tr("%@: the order will not take effect, and the pupil stays where he is.", name) }
        if stays {
            let why =
                line.isTransfer
                ? visit.tr("%@: the place stays as it is, for a transfer between schools is not taken back by one of them.", name)
                : visit.tr("%@: the place stays as it is, for the pupil has moved since or the former class is closed.", name)
            return line.orderID == nil ? why : why + " " + visit.tr("The movement will wait for another number.")
        }
        guard line.kind != .enrolment else {
            return visit.tr("%@: is taken off the class as if never admitted, and signs in no more.", name)
        }
        guard listed.from != listed.to else { return visit.tr("%@: stays in the same class.", name) }
        return visit.tr("%@: is back in %@.", name, listed.from?.text ?? "—")
    }
}

/// One order: its lines, its paper, and the forms that correct and cancel it.
struct OrderPage: Page {
    static let template = "orders/show"
    static let inputs = PaperInputs()

    struct Kind: Encodable, Sendable {
        let value: String
        let title: String
    }

    let title: String
    let section = "orders"
    let subject: String
    let back: String
    let notice: String?
    let refusal: String?
    let pdf: String
    /// The form that gives the order today's names and letterhead; nil if it has them.
    let renewal: String?
    let lines: [LineRow]
    let action: String
    /// Nil for a cancelled order.
    let number: Field?
    let signed: Field?
    let isCorrecting: Bool
    let cancellation: String
    let cancelling: Cancelling?
    /// The kinds of its lines, which can be taken out to wait for another number.
    let kinds: [Kind]
    /// Whether the order has lines that can be cancelled only through the change of year.
    let isOfYearChange: Bool
    let subgroups: SubgroupStep?

    init(_ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit = form.visit
        let order = try StoredOrder(visit, in: tx)
        let school = order.school
        (title, subject, back) = (visit.orderName(order.paper), visit.orderSubject(order.standing.map(\.line.kind)), school.orders)
        if order.isCancelled {
            notice = visit.tr("The order is cancelled. It stays in the list, and its number is free again.")
        } else {
            notice = visit.isAsked(.saved) ? visit.tr("The order is saved.") : nil
        }
        refusal = form.errors[OrderRefused.ofYearChange.field]
        pdf = Routes.address("/identity/schools/{school}/orders/{order}/order.pdf", school.id, order.id)
        let renewal: String = Routes.address("/identity/schools/{school}/orders/{order}/names", school.id, order.id)
        self.renewal = order.isOutdated ? renewal : nil
        lines = order.lines.map { LineRow($0, visit) }
        action = Routes.address("/identity/schools/{school}/orders/{order}", school.id, order.id)
        number = order.isCancelled ? nil : form.field(Self.inputs.number, order.paper.number)
        signed = order.isCancelled ? nil : form.field(Self.inputs.day, order.paper.day)
        isCorrecting = form.typed != nil && refusal == nil
        cancellation = Routes.address("/identity/schools/{school}/orders/{order}/cancellation", school.id, order.id)
        cancelling = try Cancelling(order.lines, button: visit.tr("Cancel the order"), visit, in: tx)
        kinds = OrderKind.allCases.compactMap { kind in
            let count = order.lines.count { $0.line.isLive && $0.line.kind == kind }
            return count == 0 ? nil : Kind(value: kind.rawValue, title: "\(visit.tr(kind.title)): \(count)")
        }
        subgroups = SubgroupStep(order.lines.map(\.line))
        isOfYearChange = order.lines.contains { $0.line.isLive && $0.line.changeID != nil }
    }
}

/// One line: its day, reason and number are corrected here, and it is cancelled alone.
struct OrderLinePage: Page {
    static let template = "orders/line-page"
    static let inputs = LineInputs()

    let title: String
    let section = "orders"
    let back: String
    let notice: String?
    let refusal: String?
    let line: LineRow
    /// The order, and the pupil's page in the alphabetical book.
    let links: [ProfileSafety.Link]
    let action: String
    let fields: [Field]
    /// The number of an existing order of another kind; resubmitting the form adds the line to that order.
    let joined: String?
    /// Nil where the day cannot be corrected.
    let closedPeriods: ClosedPeriodsNote?
    let cancellation: String
    let cancelling: Cancelling?
    let isOfYearChange: Bool
    let subgroups: SubgroupStep?

    init(_ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit = form.visit
        let inputs = Self.inputs
        let id = try visit.uuid("line")
        let school = try SchoolOfOrders(visit, in: tx)
        guard let listed = try ListedLine.all(of: school.id, where: "l.id = \(id)", in: tx).first else { throw Problem.notFound }
        let stored = listed.line
        (title, back, line) = (listed.name.full, school.orders, LineRow(listed, visit, namesOrder: true))
        if stored.state == .lapsed {
            notice = visit.tr("On its day the pupil was not where the order expected him, or the class was closed. Nothing was changed.")
        } else {
            notice = visit.isAsked(.saved) ? visit.tr("The line is saved.") : nil
        }
        var links: [ProfileSafety.Link] = []
        if let order = stored.orderID {
            let address = Routes.address("/identity/schools/{school}/orders/{order}", school.id, order)
            links.append(ProfileSafety.Link(title: visit.tr("The whole order"), address: address))
        }
        if let file = listed.fileNumber {
            let address = Routes.address("/identity/schools/{school}/alphabetical-book/{person}", school.id, stored.personID)
            links.append(ProfileSafety.Link(title: visit.tr("Personal file %@", file), address: address))
        }
        self.links = links
        let histories = try PupilHistories(of: [stored.personID], locking: false, in: tx)
        let open = try histories.openClasses(in: tx)
        let mayRedate = histories.changed[stored.personID]?.canRedate(stored, open: open) ?? false
        closedPeriods =
            mayRedate
            ? ClosedPeriodsNote(
                at: school.id, watching: inputs.effective.name, today: visit.today, insteadOf: stored.effectiveOn, of: stored.personID)
            : nil
        let offered: [Field?] = [
            mayRedate
                ? form.field(
                    inputs.effective, stored.effectiveOn,
                    hint: Self.redatingHint(visit)) : nil,
            stored.kind == .leaving ? form.reasonField(inputs.reason, stored.reason) : nil,
            form.elsewhereField(inputs.elsewhere, stored.elsewhere, of: stored.kind),
            stored.orderID == nil ? form.field(inputs.paper.number) : nil,
            stored.orderID == nil ? form.field(inputs.paper.day, visit.today) : nil,
        ]
        let fields = stored.isLive ? offered.compactMap(\.self) : []
        (self.fields, joined) = (fields, inputs.paper.asked(in: form))
        refusal = form.errors.withoutField(among: fields)
        action = Routes.address("/identity/schools/{school}/order-lines/{line}", school.id, id)
        cancellation = Routes.address("/identity/schools/{school}/order-lines/{line}/cancellation", school.id, id)
        cancelling = try Cancelling([listed], button: visit.tr("Cancel the line"), visit, in: tx)
        subgroups = SubgroupStep([stored])
        isOfYearChange = stored.isLive && stored.changeID != nil
    }
}

extension FieldErrors {
    /// Returns an error message whose field is not among `fields`, so that the page can show it elsewhere.
    func withoutField(among fields: [Field]) -> String? {
        messages.filter { error in !fields.contains { $0.name == error.key } }.min { $0.key < $1.key }?.value
    }
}

extension OrderLinePage {
    fileprivate static func redatingHint(_ visit: Visit) -> String {
        guard visit.mentionsMarks else { return visit.tr("The pupil's days in classes follow it.") }
        return visit.tr(
            "The pupil's days in classes follow it. Marks and absences that stand for other days stay until the teachers erase them.")
    }
}
