import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Where the deputy head brings in a timetable that another program has made.
struct ImportTimetablePage: Page {
    /// What came of the file before.
    struct Query: Inputs {
        let taken = Input.tick("taken", value: "1")
        let left = Input.whole("left", in: 0...1_000_000)
    }

    static let query = Query()
    static let template = "timetable-files/bring"
    let title: String
    let section = "timetable"
    let file: Field
    let from: Field
    let address: String
    let taken: String?
    /// A sentence on how many lessons were left out because their class is unknown.
    let left: String?
    let emptySubgroups: EmptySubgroups?

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let (first, unplaced) = try await database.read { tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
            return (timetable.firstUntouchedDay(at: visit.now, in: visit.zone), try UnplacedPupils(timetable, today: visit.today, in: tx))
        }
        title = visit.tr("Bring in a timetable")
        file = form.field(TimetableImporter.file)
        from = form.field(TimetableImporter.from, first)
        address = Routes.address("/journal/schools/{school}/timetable-files", school)
        emptySubgroups = EmptySubgroups(unplaced, of: school, mayManage: true, visit)
        let words: String =
            emptySubgroups == nil
            ? visit.tr("The timetable is taken. Families and teachers see it already.")
            : visit.tr("The timetable is taken. It remains to fill the subgroups.")
        taken = visit.isAsked(Self.query.taken) ? words : nil
        left = visit.query(Self.query.left).map {
            visit.trn($0, "%d lesson has no class here and was left out.", "%d lessons have no class here and were left out.")
        }
    }
}
