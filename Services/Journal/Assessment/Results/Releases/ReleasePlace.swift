import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The class or group whose releases a request is about, with the subjects that the user may release from.
struct ReleasePlace: Sendable {
    let group: GroupRecord
    let title: String
    let purpose: GroupPurpose?
    /// The address of the class's page; nil where the reader may not open it.
    let classPage: String?
    /// Today's pupils, by surname.
    let pupils: [ChildRecord]
    /// This school year's subjects in which the user may write.
    let subjects: [String]
    /// Whether the user is the class teacher or a head, who have the class's other pages too.
    let seesClass: Bool
    /// The first day of the school year.
    let since: Day
    /// By pupil, his last day at a former school. The days until then are that school's, and are not changed here.
    let lastDaysElsewhere: [UUID: Day]

    init(_ visit: Visit, in tx: borrowing Transaction) throws {
        let id: UUID = try (try? visit.uuid("class")) ?? visit.uuid("group")
        guard let group = try Directory.group(id, in: tx) else { throw Problem.notFound }
        let today: Day = visit.today
        let learners: Learners = try Learners(visit, in: tx)
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: group.schoolID, in: tx)
        let powers: GroupPowers = try Directory.groupPowers(of: visit.viewer, on: today, in: tx)
        let isClass: Bool = group.kind == .wholeClass
        let taught: [String] = isClass ? ClassPlan.subjects(of: id, timetable, today: today) : [group.subject].compactMap(\.self)
        self.group = group
        title = learners.title
        classPage = learners.classPage
        purpose = learners.purpose
        // The teacher of a club that is named like a subject has no say in that subject.
        pupils = learners.pupils.filter { pupil in
            learners.purpose == nil || timetable.curricula.own(in: id, of: pupil.id, on: today) != nil
        }
        subjects = taught.filter { powers.may(.enterLessons, id, teaching: $0) }
        seesClass = isClass && powers.may(.seeClassToday, id)
        since = timetable.calendar.firstDay(ofYearBegunBy: today)
        let schools: [UUID: UUID] = Dictionary(learners.pupils.map { ($0.id, $0.schoolID) }) { $1 }
        let former: [ClassStay] = try Directory.stays(ofPupils: schools.keys.sorted(), includingComing: false, in: tx)
            .filter { $0.schoolID != schools[$0.personID] }
        lastDaysElsewhere = Dictionary(former.compactMap { stay in stay.until.map { (stay.personID, $0) } }) { max($0, $1) }
    }

    /// Returns the releases that the user may read and end: those of this school year and later ones that reach into this school.
    func releases(today: Day, in tx: borrowing Transaction) throws -> [Release] {
        try Releases(of: pupils.map(\.id), from: since, to: today + ReleaseForms.longest, in: tx).all
            .filter { seesClass || subjects.contains($0.subject) }
            .filter { release in lastDaysElsewhere[release.personID].map { $0 < release.until } ?? true }
    }

    /// Returns the address of the page.
    func address(isDone: Bool = false) -> String {
        TeacherAddress.releases(group.id, group: group.kind == .wholeClass ? nil : group.id, query: ["done": isDone ? 1 : nil])
    }

    /// Returns the address of the form that ends a release.
    func ending(_ release: Release) -> String {
        group.kind == .wholeClass
            ? Routes.address("/journal/classes/{class}/releases/{release}/end", group.id, release.id)
            : Routes.address("/journal/groups/{group}/releases/{release}/end", group.id, release.id)
    }
}
