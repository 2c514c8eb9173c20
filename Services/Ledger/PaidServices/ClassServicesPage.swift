import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The paid lessons that a teacher may note, by service and class (AC-13).
struct ClassServicesPage: Page {
    struct Service: Encodable, Sendable, Equatable {
        let id: UUID
        let title: String
        let priceText: String
        let classes: [StatementPage.Link]
    }

    static let template = "service/classes"
    let title: String
    let section = "class-services"
    let services: [Service]
    let isEmpty: Bool
}

extension ClassServicesPage {
    init(for visit: Visit, _ database: Database) async throws {
        let services = try await database.read { tx -> [Service] in
            let places = try Directory.places(of: visit.viewer, .chargeServices, in: tx)
            let whole = Set(places.filter { $0.classID == nil }.map(\.schoolID))
            let own = Set(places.compactMap(\.classID))
            let offered = try tx.paidServices(.schools(Array(Set(places.map(\.schoolID)))), on: visit.today)
                .filter { $0.rhythm == .visit && !$0.isClosed }
            let subscribed = try tx.classesOfSubscribers(offered.map(\.id), on: visit.today)
            return offered.compactMap { service in
                let classes = subscribed[service.id, default: []].filter { whole.contains(service.schoolID) || own.contains($0.id) }
                guard whole.contains(service.schoolID) || !classes.isEmpty else { return nil }
                return Service(
                    id: service.id, title: service.title, priceText: visit.words(service.price(on: visit.today) ?? .zero, service.rhythm),
                    classes: classes.map {
                        .init(
                            title: "\($0.name.text) · \($0.count)",
                            path: Routes.address("/ledger/classes/{class}/services/{service}", $0.id, service.id))
                    })
            }
        }
        self.init(title: visit.tr("Paid lessons"), services: services, isEmpty: services.isEmpty)
    }
}

/// A class in which children are subscribed to a service, and how many.
private struct SubscribedClass {
    let service: UUID
    let id: UUID
    let name: ClassName
    let count: Int
}

extension Transaction {
    /// By service, each in the order of the classes' names.
    fileprivate func classesOfSubscribers(_ services: [UUID], on day: Day) throws -> [UUID: [SubscribedClass]] {
        guard !services.isEmpty else { return [:] }
        let classes = try records(
            """
            select b.service_id, p.class_id, p.grade, p.letter, count(*) as count
            from subscription b join meals_account m on m.id = b.account_id
            join \(Directory.pupilsInClasses) p on p.person_id = m.person_id
            where b.service_id = any(\(services)) and (b.ends_on is null or b.ends_on >= \(day))
            group by b.service_id, p.class_id, p.grade, p.letter
            """
        ) { row in
            try SubscribedClass(
                service: row["service_id"], id: row["class_id"], name: ClassName(grade: row["grade"], letter: row["letter"]),
                count: row["count"])
        }
        return Dictionary(grouping: classes.sorted { $0.name < $1.name }, by: \.service)
    }
}

/// A class at a paid lesson of a day: who is subscribed, who was charged, for whom the money was missing (AC-13, D-02). Children are
/// their account number and pupil code here, as on every page of money (D-05).
struct ClassServicePage: Page {
    struct Child: Encodable, Sendable, Equatable {
        let id: UUID
        let boxID: String
        let accountNumber: String
        let pupilCode: String
        let rosterNumber: String?
        let state: String
        let isPaid: Bool
        /// Was asked for, and the money was not there.
        let isRefused: Bool
        let isTicked: Bool
        /// Whether he can be charged for this day: subscribed, and not charged before.
        let isOpen: Bool
        /// Whether his note can be taken back: the lesson is unpaid, or paid without a refund.
        let mayBeMistake: Bool
        let isNamedAsMistake: Bool
    }

    /// The form that takes a child's note back.
    struct Mistake: Encodable, Sendable, Equatable {
        let token: UUID
        let path: String
        let reason: Field
        let isUnfolded: Bool
    }

    static let template = "service/class"
    let title: String
    let section = "class-services"
    let className: String
    /// Where the browser finds the children's names, for readers who may know them.
    let namesPath: String
    let action: String
    let day: Day
    let dayField: Field
    let dayTitle: String
    let priceText: String
    let wrong: String?
    let children: [Child]
    let hasOpen: Bool
    let summary: String
    var mistake: Mistake?
}

extension ClassServicePage {
    private struct Reading: Sendable {
        let schoolClass: ClassRecord
        let service: PaidService
        let pupils: [ChildRecord]
        let subscriptions: [Subscription]
        let dues: [ServiceDue]
        /// The charges about which a request for a refund waits.
        let disputed: [UUID]

        func state(of due: ServiceDue?, _ visit: Visit) -> String {
            guard let due else { return visit.tr("not noted") }
            guard let charge = due.chargeID else { return visit.tr("no money") }
            if disputed.contains(charge) { return visit.tr("a refund waits for confirmation") }
            return due.refunded == due.amount ? visit.tr("the money is returned") : visit.tr("charged")
        }
    }

    init(for visit: Visit, _ database: Database, wrong: FieldErrors = FieldErrors()) async throws {
        let classID = try visit.uuid("class")
        let serviceID = try visit.uuid("service")
        let sent: FormRenderer = try await FormRenderer(for: visit, errors: wrong)
        let form: FormReader = sent.reader ?? FormReader(Form(values: [:]), for: visit)
        let asked = (form.has(ClassServiceForm.day) ? form : visit.queryReader)[ClassServiceForm.day] ?? visit.today
        let day = min(asked, visit.today)
        let read = try await database.read { tx -> Reading? in
            guard let schoolClass = try Directory.schoolClass(classID, in: tx), let service = try tx.paidService(serviceID, on: visit.today),
                service.schoolID == schoolClass.schoolID, service.rhythm == .visit
            else { return nil }
            let pupils = try Directory.pupils(of: classID, in: tx)
            let dues = try tx.serviceDues(.visits(of: serviceID, on: day))
            return try Reading(
                schoolClass: schoolClass, service: service, pupils: pupils,
                subscriptions: tx.subscriptions(.children(pupils.map(\.id), of: serviceID)),
                dues: dues,
                disputed: tx.rows(
                    "select charge_id from refund_request where charge_id = any(\(dues.compactMap(\.chargeID))) and state = 'asked'",
                    as: UUID.self))
        }
        guard let read else { throw Problem.notFound }
        let (schoolClass, service) = (read.schoolClass, read.service)
        let byAccount = Dictionary(read.dues.filter { $0.state != .lapsed }.map { ($0.accountID, $0) }, uniquingKeysWith: { $1 })
        let isTyped = !wrong.messages.isEmpty
        let ticked = form[ClassServiceForm.children] ?? []
        let children = read.pupils.compactMap { pupil -> Child? in
            let isSubscribed = read.subscriptions.contains { $0.child == pupil.id && $0.holds(on: day) }
            let due = byAccount[Account.id(of: pupil.id)]
            guard isSubscribed || due != nil else { return nil }
            let isPaid = due?.state == .paid
            let isOpen = isSubscribed && !isPaid && day > visit.today - ServicePeriod.daysForVisit
            let state = read.state(of: due, visit)
            return Child(
                id: pupil.id, boxID: "child-\(pupil.id.text)", accountNumber: pupil.accountNumber.spacedNumber, pupilCode: pupil.pupilCode,
                rosterNumber: pupil.rosterNumber, state: state, isPaid: isPaid, isRefused: due?.state == .due,
                isTicked: isOpen && (isTyped ? ticked.contains(pupil.id.text) : due == nil || due?.state == .due),
                isOpen: isOpen, mayBeMistake: due.map { $0.refunded < $0.amount && !read.disputed.contains($0.chargeID ?? $0.id) } ?? false,
                isNamedAsMistake: form[LessonMistakeForm.child] == pupil.id)
        }
        let (paid, refused) = (children.count(where: \.isPaid), children.count(where: \.isRefused))
        let returned: Int = children.count { child in
            child.isPaid && byAccount[Account.id(of: child.id)].map { $0.refunded >= $0.amount } == true
        }
        let counts: String = visit.tr("charged: %@, no money: %@, not noted: %@", paid - returned, refused, children.count - paid - refused)
        self.init(
            title: service.title, className: schoolClass.name.text, namesPath: Routes.address("/journal/classes/{class}/people", classID),
            action: Routes.address("/ledger/classes/{class}/services/{service}", classID, serviceID), day: day,
            dayField: .day("day", visit.tr("Day of the lesson"), value: day.iso, wrong: wrong["day"], isRequired: true),
            dayTitle: visit.dayTitle(day), priceText: visit.words(service.price(on: day) ?? .zero, service.rhythm),
            wrong: wrong["child"] ?? wrong["day"] ?? wrong["id"] ?? wrong[LessonMistakeForm.child],
            children: children, hasOpen: children.contains(where: \.isOpen),
            summary: returned == 0 ? counts : visit.tr("%@, refunded: %@", counts, returned))
        guard children.contains(where: \.mayBeMistake) else { return }
        mistake = Mistake(
            token: sent.token, path: Routes.address("/ledger/classes/{class}/services/{service}/mistakes", classID, serviceID),
            reason: sent.field(RefundInputs.reason), isUnfolded: visit.path.hasSuffix("/mistakes"))
    }
}

/// Charging a class, from the page or by a program: each child by himself (D-02).
struct ClassServiceForm {
    static let day = Input.day("day").explained(.tr("Enter a date."))
    /// The children who are ticked; a value that is no identifier is skipped.
    static let children = Input.raw("child").many

    let database: Database
    let outbox: Outbox

    func charge(_ visit: Visit) async throws -> Answer {
        let classID = try visit.uuid("class")
        let service = try visit.uuid("service")
        let form = try await visit.formReader()
        var wrong = FieldErrors()
        let day = form.read(Self.day, noting: &wrong)
        let typed = (form[Self.children] ?? []).compactMap(UUID.init(uuidString:))
        if typed.isEmpty { wrong["child"] = visit.tr("Tick the children who were there.") }
        try wrong.throwIfAny()
        guard let day else { return .noContent }
        // Of this class, whatever the form says.
        let ofClass = try await database.read { tx -> Set<UUID>? in
            guard let record = try Directory.schoolClass(classID, in: tx), let offer = try tx.paidService(service, on: visit.today),
                offer.schoolID == record.schoolID
            else { return nil }
            return Set(try Directory.pupils(of: classID, in: tx).map(\.id))
        }
        guard let ofClass else { throw Problem.notFound }
        let children = typed.filter(ofClass.contains)
        if children.isEmpty { throw FieldErrors(["child": visit.tr("Tick the children who were there.")]) }
        let charge = ChargeClass(service: service, day: day, children: children, by: visit.viewer.personID)
        do {
            _ = try await charge.run(database, outbox, at: visit.now)
        } catch ServiceRefused.dayOutOfReach {
            throw FieldErrors([
                "day": visit.tr("A lesson is noted on its day or within %@ days after it.", ServicePeriod.daysForVisit - 1)
            ])
        } catch ServiceRefused.schoolClosed(let closing) {
            throw FieldErrors(["day": visit.nothingCharged(fromClosing: closing)])
        } catch ServiceRefused.notByVisit {
            throw Problem.notFound
        }
        return .seeOther(
            try Routes.address(
                "/ledger/classes/{class}/services/{service}", visit.uuid("class"), visit.uuid("service"), query: ["day": day]))
    }
}
