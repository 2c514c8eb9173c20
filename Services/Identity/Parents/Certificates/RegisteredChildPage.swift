import Events
import Foundation
import Kernel
import Postgres
import Web

/// One child at the keeper's desk: what is needed to check his documents, his certificate, and the decisions that are possible (CE-3).
struct RegisteredChildPage: Page {
    static let template = "certificates/child"

    /// The form that activates a certificate, and can issue one without activating it.
    struct Activation: Encodable, Sendable {
        let action: String
        /// The field for a certificate number; present only if the child has no certificate.
        let number: Field?
        let issue: String?
        let isTicked: Bool
        let wrong: String?
    }

    struct Decline: Encodable, Sendable {
        let action: String
        let reason: Field
    }

    struct Settlement: Encodable, Sendable {
        let action: String
        let heading: String
        let fields: [Field]
        let isOpen: Bool
    }

    let title: String
    let section = "certificate-desk"
    let desk: String
    let born: String?
    let school: String
    let documents: [String]
    let number: String?
    let state: String
    let lastDay: String?
    let request: String?
    let declined: String?
    let dispute: [String]
    /// The URL of the search for the children who share this child's number.
    let sharers: String?
    /// The text about the last decision if it is pending; `done` and `refused` hold it otherwise.
    private(set) var waiting: String?
    private(set) var done: String?
    private(set) var refused: String?
    /// The stream that loads the page again when Ledger has answered.
    private(set) var live: String?
    let address: String
    private(set) var activation: Activation?
    private(set) var decline: Decline?
    private(set) var settlement: Settlement?

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let id = try visit.uuid("child")
        let (register, child, documents) = try await database.read { tx -> (CertificateRegister, RegisteredChild, [String]) in
            let register = try CertificateRegister.of(visit, in: tx)
            guard let child = try register.child(id, in: tx) else { throw Problem.notFound }
            return (register, child, try child.documents(in: tx))
        }
        visit.looks(at: id)
        func date(_ day: Day) -> String { visit.format.date(day, thisYear: 0) }
        title = child.name.full
        desk = register.address
        address = register.address(of: id)
        born = child.born.map(date)
        school = register.schoolName(of: child)
        self.documents = documents
        number = child.number
        state = child.isAdult(on: visit.today) ? visit.tr("eighteen already") : child.state.words(visit)
        lastDay = child.number == nil ? nil : child.lastDay.map(date)
        request = child.request.map { request in
            let asks = request.words(since: date(request.day), visit)
            guard let own = child.number, own != request.number, !request.number.isEmpty else { return asks }
            return "\(asks) \(visit.tr("The child has another number, and activation keeps that one."))"
        }
        declined = child.declined.map { "\(date($0.day)): \($0.reason)" }
        dispute = child.dispute(visit)
        sharers =
            child.isNumberShared ? Routes.address("/identity/schools/{school}/certificates", register.id, query: ["q": child.number]) : nil
        if let decision = child.decision { show(decision, visit) }
        if child.decision?.isUnderWay(at: visit.now) == true, errors == nil {
            live = Routes.address("/identity/schools/{school}/certificates/{child}/answer", register.id, id)
        } else {
            offerDecisions(about: child, of: register.id, try await FormRenderer(for: visit, errors: errors))
        }
    }

    private mutating func show(_ decision: RegisteredChild.Decision, _ visit: Visit) {
        let what = decision.words(visit)
        if !decision.isAnswered {
            waiting = visit.tr("%@: sent, waits for the books. Until they answer nothing has changed.", what)
        } else if let refusal = decision.refusal {
            refused = visit.tr("%@: not done.", what) + " " + refusal.words(visit)
        } else if visit.zone.day(of: decision.sentAt) == visit.today {
            done = visit.tr("%@: done.", what)
        }
    }

    private mutating func offerDecisions(about child: RegisteredChild, of register: UUID, _ form: FormRenderer) {
        let visit = form.visit
        if !child.isAdult(on: visit.today), child.state != .active || child.request != nil {
            let hint = visit.tr("Leave it empty, and the child gets a new one.")
            activation = Activation(
                action: Routes.address("/identity/schools/{school}/certificates/{child}/activation", register, child.id),
                number: child.number == nil ? form.field(DeskForms.number, child.request?.number, hint: hint) : nil,
                issue: child.number == nil
                    ? Routes.address("/identity/schools/{school}/certificates/{child}/issue", register, child.id) : nil,
                isTicked: form.reader?[DeskForms.isChecked] ?? false, wrong: form.errors[DeskForms.isChecked])
        }
        if child.request != nil {
            decline = Decline(
                action: Routes.address("/identity/schools/{school}/certificates/{child}/decline", register, child.id),
                reason: form.field(DeskForms.reason))
        }
        guard child.number != nil || child.isDisputed else { return }
        var fields = [form.field(DeskForms.otherNumber, hint: child.isDisputed ? visit.tr("Only if none of those above is right.") : nil)]
        if child.isDisputed {
            let numbers =
                child.claims.isEmpty ? [child.number].compactMap(\.self).map { (value: $0, title: $0) } : child.claimedNumbers(visit)
            let choice = form.field(
                DeskForms.stored, child.isNumberShared ? nil : child.number, among: numbers.map { (value: $0.value, title: $0.title) },
                blank: child.isNumberShared ? visit.tr("Make a new number") : nil)
            fields.insert(choice, at: 0)
        }
        settlement = Settlement(
            action: Routes.address("/identity/schools/{school}/certificates/{child}/settlement", register, child.id),
            heading: child.isDisputed ? visit.tr("Decide which number is right") : visit.tr("Change the number"), fields: fields,
            isOpen: child.isDisputed || form.errors[DeskForms.otherNumber] != nil)
    }

    /// Sends one event without data, which loads the page again, as soon as no decision about the child is under way.
    static func answer(for visit: Visit, _ database: Database) async throws -> AsyncStream<ServerEvent> {
        let id = try visit.uuid("child")
        let register = try await database.read { try CertificateRegister.of(visit, in: $0) }
        guard try await database.read({ try register.child(id, in: $0) }) != nil else { throw Problem.notFound }
        return AsyncStream { continuation in
            let task = Task {
                defer { continuation.finish() }
                while try await database.read({ try register.child(id, in: $0) })?.decision?.isUnderWay(at: Date()) == true {
                    try await Task.sleep(for: .milliseconds(500))
                }
                continuation.yield(ServerEvent("change", ""))
            }
            continuation.onTermination = { _ in task.cancel() }
        }
    }
}
