import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A school's admissions of caterers with their forms, after the question about the roles of a caterer who has left.
struct AdmissionsPage: Page {
    struct Row: Encodable, Sendable {
        let id: UUID
        let caterer: String
        let term: String
        let isOpen: Bool
        let action: String
        let first: Field
        let last: Field
        let removal: Confirmation
    }

    struct Pick: Encodable, Sendable {
        let id: UUID
        let holder: String
        let role: String
    }

    struct Question: Encodable, Sendable {
        let heading: String
        let action: String
        let picks: [Pick]
    }

    struct Addition: Encodable, Sendable {
        let action: String
        let caterer: Field
        let first: Field
        let last: Field
    }

    static let template: String = "admissions/show"

    let title: String
    let section: String = "staff"
    let school: String
    /// The question about the admission that ended last; those about earlier ones follow its answer.
    let question: Question?
    let admissions: [Row]
    /// Nil while the installation has no caterer.
    let addition: Addition?
    /// The page that replaces a caterer; nil while the school has no admission.
    let change: String?
    /// The notice that a caterer has just been replaced.
    let saved: String?
    /// Ledger's page that links contracts to caterers; nil while the school has no admission or no canteen.
    let contracts: String?

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let id: UUID = try visit.uuid("school")
        let sent: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (record, all, caterers, open) = try await database.read {
            tx -> (SchoolRecord, [Admission], [(id: UUID, name: String)], RolesQuestion) in
            guard let record: SchoolRecord = try Directory.school(id, in: tx) else { throw Problem.notFound }
            let all: [Admission] = try Admission.all(at: id, in: tx)
            let open: RolesQuestion = try RolesQuestion(among: all, at: id, director: visit.viewer.personID, today: visit.today, in: tx)
            return (record, all, try Admission.caterers(in: tx), open)
        }
        let refused: UUID? = try? visit.uuid("admission")
        if let refused, !all.contains(where: { $0.id == refused }) { throw Problem.notFound }
        title = visit.tr("Caterers")
        school = record.name
        change = all.isEmpty ? nil : Routes.address("/identity/schools/{school}/caterer-change", id)
        saved = visit.isAsked(.saved) ? visit.tr("The caterer is changed.") : nil
        contracts = all.isEmpty || !record.has(module: "canteen") ? nil : Routes.address("/ledger/schools/{school}/supplier/caterers", id)
        question = open.admissions.first.map { ended in
            Question(
                heading: visit.tr(
                    "%@: the admission's last day is %@. Which roles end with it?", ended.catererName,
                    visit.format.date(ended.days.last ?? visit.today)),
                action: Routes.address("/identity/schools/{school}/admissions/{admission}/roles", id, ended.id),
                picks: Self.picks(of: open, visit))
        }
        admissions = all.map { Self.row($0, at: id, sent.ifSent(refused == $0.id), isOpen: refused == $0.id, visit) }
        let inputs: AdmissionInputs = AdmissionInputs()
        let form: FormRenderer = sent.ifSent(refused == nil)
        let new: Addition = Addition(
            action: Routes.address("/identity/schools/{school}/admissions", id),
            caterer: form.field(inputs.caterer, among: caterers.map { (value: $0.id, title: $0.name) }, blank: ""),
            first: form.field(inputs.first, visit.today), last: form.field(inputs.last))
        addition = caterers.isEmpty ? nil : new
    }

    static func picks(of question: RolesQuestion, _ visit: Visit) -> [Pick] {
        question.roles.map { Pick(id: $0.held.id, holder: $0.holder.full, role: visit.role($0.held)) }
    }

    private static func row(_ one: Admission, at school: UUID, _ form: FormRenderer, isOpen: Bool, _ visit: Visit) -> Row {
        let inputs: AdmissionInputs = AdmissionInputs()
        return Row(
            id: one.id, caterer: one.catererName, term: one.term(visit), isOpen: isOpen,
            action: Routes.address("/identity/schools/{school}/admissions/{admission}", school, one.id),
            first: form.field(inputs.first, one.days.first, id: "first-\(one.id.text)"),
            last: form.field(inputs.last, .some(one.days.last), id: "last-\(one.id.text)"),
            removal: Confirmation(
                id: "end-\(one.id.text)", button: visit.tr("Remove the admission"), heading: one.catererName,
                sentence: [
                    visit.tr("The caterer loses all these days, past ones too."),
                    visit.tr("Without any admission he reads no acts and credits no payments, even if he holds the parents' money."),
                    visit.tr("If his work has ended, the usual way is to set the last day."),
                ].joined(separator: " "),
                action: Routes.address("/identity/schools/{school}/admissions/{admission}/end", school, one.id),
                decision: visit.tr("Remove the admission")))
    }
}

extension Admission {
    /// Returns its days in words.
    func term(_ visit: Visit) -> String {
        let first: String = visit.fullDate(days.first)
        return days.last.map { visit.tr("admitted from %@ to %@", first, visit.fullDate($0)) } ?? visit.tr("admitted from %@", first)
    }
}
