import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The form by which a director replaces a caterer, and its preview with the question about roles (CT-6).
struct CatererChangePage: Page {
    struct Preview: Encodable, Sendable {
        let heading: String
        /// What the change does, in sentences.
        let effects: [String]
        /// What may be a mistake: days without a caterer, or with two.
        let warnings: [String]
        let former: UUID
        let caterer: UUID
        let firstDay: String
        /// The roles that may end; empty while the former caterer's last day lies ahead.
        let picks: [AdmissionsPage.Pick]
    }

    static let template: String = "admissions/change"

    let title: String
    let section: String = "staff"
    let school: String
    let back: String
    let action: String
    /// Empty while the school has admitted nobody.
    let fields: [Field]
    let preview: Preview?
    let nothing: StateBlock

    /// - Throws: `ChangeAdmissions.Refused` if the request cannot be saved.
    init(
        for visit: Visit, _ database: Database, previewing request: CatererChange.Request? = nil, errors: FieldErrors? = nil
    ) async throws {
        let id: UUID = try visit.uuid("school")
        let (record, all, caterers, preview) = try await database.read {
            tx -> (SchoolRecord, [Admission], [(id: UUID, name: String)], Preview?) in
            guard let record: SchoolRecord = try Directory.school(id, in: tx) else { throw Problem.notFound }
            let all: [Admission] = try Admission.all(at: id, in: tx)
            let preview: Preview? = try request.map { try Preview($0, among: all, at: record, visit, in: tx) }
            return (record, all, try Admission.caterers(in: tx), preview)
        }
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let inputs: CatererChangeInputs = CatererChangeInputs()
        var seen: Set<UUID> = []
        let admitted: [Admission] = all.filter { seen.insert($0.days.catererID).inserted }
        let present: Admission? = all.first { $0.days.holds(on: visit.today) } ?? all.first
        let asked: [Field] = [
            form.field(inputs.first, request?.first ?? visit.today + 1),
            form.field(
                inputs.former, request?.former ?? present?.days.catererID,
                among: admitted.map { (value: $0.days.catererID, title: $0.catererName) }),
            form.field(inputs.successor, request?.successor, among: caterers.map { (value: $0.id, title: $0.name) }, blank: ""),
        ]
        title = visit.tr("Change of caterer")
        school = record.name
        back = Routes.address("/identity/schools/{school}/admissions", id)
        action = Routes.address("/identity/schools/{school}/caterer-change", id)
        fields = all.isEmpty ? [] : asked
        self.preview = preview
        nothing = .empty(
            visit.tr("There is no caterer to replace"), visit.tr("Admit the new caterer, and ask the accountant to enter his contract."),
            link: back, linkTitle: visit.tr("Admit a caterer"))
    }
}

extension CatererChangePage.Preview {
    fileprivate init(
        _ request: CatererChange.Request, among all: [Admission], at school: SchoolRecord, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        let change: CatererChange = try CatererChange(request, among: all, now: visit.now, in: tx)
        let after: [Admission] = change.others + [change.ended, change.begun]
        let question: RolesQuestion = try RolesQuestion(
            among: after, at: school.id, director: visit.viewer.personID, today: visit.today, in: tx)
        let day: Day = request.first
        let last: Day = change.ended.days.last ?? day - 1
        var effects: [String] = [change.ended, change.begun].map { "\($0.catererName): \($0.term(visit))." }
        if school.has(module: "canteen") {
            effects.append(
                visit.tr("The former caterer's menus after his last day are withdrawn, except today's and earlier ones. Orders stay."))
            effects.append(visit.tr("The accountant is offered the new contract. Until she enters it, meals go into the former one's act."))
        }
        if last > visit.today { effects.append(visit.tr("On his last day your first page asks which cooks and cashiers leave with him.")) }
        var warnings: [String] = change.others.filter { day <= $0.days.last ?? day && $0.days.catererID != request.successor }.map {
            visit.tr("This admission stays too: %@, %@.", $0.catererName, $0.term(visit))
        }
        if !after.contains(where: { $0.days.holds(on: day - 1) }) {
            warnings.append(visit.tr("Nobody is admitted on the day before, %@.", visit.fullDate(day - 1)))
        }
        if day < visit.today {
            warnings.append(visit.tr("This day has passed: the portions and complaints since then go to the new caterer."))
        }
        heading = visit.tr("Change the caterer from %@", visit.fullDate(day))
        self.effects = effects
        self.warnings = warnings
        former = request.former
        caterer = request.successor
        firstDay = day.iso
        picks = question.admissions.contains { $0.id == change.ended.id } ? AdmissionsPage.picks(of: question, visit) : []
    }
}
