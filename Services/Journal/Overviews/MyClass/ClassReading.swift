import Directory
import Events
import Files
import Foundation
import JournalCore
import JournalPortfolio
import Kernel
import Postgres
import Web

/// What a class's page reads. What its reader may not see is not read.
struct ClassReading: Sendable {
    let record: ClassRecord
    let today: ClassToday
    let links: StaffLinks
    let sight: ClassSight
    let classTeachers: [PersonRecord]
    let lessons: [LessonOfToday]
    /// The unconfirmed absence notes, and their files by note ID.
    let notes: [AbsenceNote]
    let files: [UUID: [AttachedFile]]
    let mayReason: Bool
    /// The address of Canteen's fragment; nil without that module, and for a reader who may not see the class's orders.
    let meals: String?
    let risks: TermRisks?
    /// The number of achievements that wait for the class teacher.
    let achievements: Int

    init(_ visit: Visit, in tx: borrowing Transaction) throws {
        guard let record = try Directory.schoolClass(visit.uuid("class"), in: tx) else { throw Problem.notFound }
        let today: ClassToday = try ClassToday.of(record, on: visit.today, visit.zone, in: tx)
        let members: [UUID] = today.members.map(\.id)
        let links: StaffLinks = try StaffLinks(visit, pupils: members + today.pupils.map(\.child.id), in: tx)
        let sight: ClassSight = try ClassSight(of: visit, at: record.id, in: tx)
        let notes: [AbsenceNote] = sight >= .absences ? today.waiting : []
        self.record = record
        self.today = today
        self.links = links
        self.sight = sight
        self.notes = notes
        try tx.prefetch([
            Directory.classTeachersQuery(of: record.id, at: record.schoolID), LessonOfToday.staffQuery(of: record.schoolID),
        ])
        classTeachers = try Directory.classTeachers(of: record.id, at: record.schoolID, in: tx)
        lessons = try today.isFree(on: visit.today) ? [] : LessonOfToday.all(of: record, today.timetable, links, visit, in: tx)
        files = try AttachedFile.on(notes.map(\.id), in: tx)
        mayReason = links.powers.may(.giveReasons, at: record.schoolID, inClass: record.id)
        meals = try Self.meals(record, links.powers, in: tx)
        let showsRisks: Bool = sight == .everything && visit.keepsMarks(at: record.schoolID)
        risks = try showsRisks ? TermRisks.of(members, in: record, today.timetable.calendar, today: visit.today, in: tx) : nil
        achievements = try sight == .everything ? ClassPortfolioPage.waiting(of: members, in: tx) : 0
    }

    private static func meals(_ record: ClassRecord, _ powers: Powers, in tx: borrowing Transaction) throws -> String? {
        let mayOrder: Bool = powers.may(.requestClassMeals, at: record.schoolID, inClass: record.id)
        guard mayOrder || powers.may(.seeMeals, at: record.schoolID, inClass: record.id),
            let modules = try Directory.school(record.schoolID, in: tx)?.modules, modules.isEmpty || modules.contains("canteen")
        else { return nil }
        return mayOrder
            ? Routes.address("/canteen/classes/{class}/today", record.id) : Routes.address("/canteen/classes/{class}/eaters", record.id)
    }
}
