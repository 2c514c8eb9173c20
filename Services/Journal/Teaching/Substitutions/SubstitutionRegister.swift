import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// «Журнал замещённых уроков»: a month's substitutions, lesson by lesson. Only the held ones are signed and paid.
struct SubstitutionRegister {
    let month: SubstitutionMonth
    let visit: Visit

    static func file(_ visit: Visit, _ database: Database) async throws -> Answer {
        let id: UUID = try visit.uuid("school")
        let (month, school) = try await database.read { tx in
            (try SubstitutionMonth(visit, in: tx), try Directory.school(id, in: tx)?.name ?? "")
        }
        return try await SubstitutionRegister(month: month, visit: visit).paper(school: school).answer(.pdf, visit)
    }

    private func paper(school: String) -> Paper {
        let held: DataTable = lessons(areHeld: true)
        let assigned: DataTable = lessons(areHeld: false)
        var blocks: [Paper.Block] = [
            held.rows.isEmpty ? .text(visit.tr("No substitution has been held yet.")) : .table(held)
        ]
        if !month.given.isEmpty { blocks += [.heading(visit.tr("Hours of substitution")), .table(hours)] }
        if !assigned.rows.isEmpty { blocks += [.heading(visit.tr("Assigned, not held")), .table(assigned)] }
        blocks.append(
            .text(
                month.keepsMarks
                    ? visit.tr("A substitution is held once its lesson has begun and is recorded in the gradebook.")
                    : visit.tr("A substitution is held once its lesson has begun.")))
        let signatures: [Paper.Signature] = [.init(visit.tr("Deputy head")), .init(visit.tr("Director"))]
        return Paper(
            title: visit.tr("Register of substituted lessons"), school: school,
            period: visit.format.month(month.first, thisYear: 0), asOf: visit.today,
            parts: [Paper.Part(orientation: .landscape, blocks: blocks, signatures: signatures)])
    }

    /// Each substitute's hours: the held ones, and apart from them those that are only assigned.
    var hours: DataTable {
        let titles: [String] = [
            visit.tr("Substitutions"), visit.tr("Groups together"), visit.tr("Hours held"),
            visit.tr("Assigned, not held"),
        ]
        return DataTable(
            columns: [TableColumn(visit.tr("Teacher"), width: 30)] + titles.map { TableColumn($0, .figure, width: 14) },
            rows: month.given.map { _, name, hours in
                TableRow([
                    .text(name), .number(hours.substituted), .number(hours.together), .number(hours.all),
                    .number(hours.assigned),
                ])
            })
    }

    /// The held lessons with room for the substitute's signature, or the others with why they do not count.
    func lessons(areHeld: Bool) -> DataTable {
        let titles: [String] = [
            visit.tr("Class"), visit.tr("Subject"), visit.tr("Who does not come"), visit.tr("Reason"),
            visit.tr("Who substitutes"),
            areHeld ? visit.tr("Signature") : visit.tr("State of the lesson"),
        ]
        let columns: [TableColumn] =
            [TableColumn(visit.tr("Date"), width: 12), TableColumn(visit.tr("Lesson"), .figure)]
            + titles.map { TableColumn($0, width: 22) }
        return DataTable(columns: columns, rows: month.hours.lessons.filter { $0.isHeld == areHeld }.map(row))
    }

    private func row(_ lesson: SubstitutionHours.Lesson) -> TableRow {
        let change: LessonChange = lesson.change
        let subject: String = lesson.changes.map { one -> String in
            let replaced: String? = one.was.flatMap { $0.subject == one.now.subject ? nil : $0.subject }
            return replaced.map { visit.tr("%@ instead of «%@»", one.now.subject, $0) } ?? one.now.subject
        }.withoutRepeats.joined(separator: ", ")
        let together: String = change.joined == nil ? "" : " (\(visit.tr("groups together")))"
        let state: String =
            change.held.day < visit.today ? visit.tr("not recorded in the gradebook") : visit.tr("assigned")
        return TableRow([
            .day(change.held.day), month.hour(of: lesson, visit), .text(month.names(ofGroups: lesson.groups) + together),
            .text(subject), .text(month.names(of: lesson.absent)), .text(reason(lesson)),
            .text(month.names(of: lesson.substitutes)), .text(lesson.isHeld ? "" : state),
        ])
    }

    /// Why the usual teacher was away; where nobody has said so, the remark on the lesson.
    private func reason(_ lesson: SubstitutionHours.Lesson) -> String {
        guard let home = lesson.change.home else { return lesson.change.remark ?? visit.tr("additional") }
        let absence: AbsentTeacher? = month.absences.last { absence in
            absence.reason != nil && lesson.absent.contains(absence.person)
                && [home.day, lesson.change.held.day].contains(where: (absence.from...absence.until).contains)
        }
        return absence?.reason.map { visit.tr($0.english) } ?? lesson.change.remark ?? ""
    }
}
