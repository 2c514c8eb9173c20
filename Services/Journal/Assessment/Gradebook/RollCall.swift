import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// «Все были»: a teacher records with one press that nobody missed a lesson.
package struct RollCall {
    let database: Database
    let outbox: Outbox

    private static let notBegun = Problem(.conflict, "This lesson has not begun yet")

    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let roll = RollCall(database: database, outbox: outbox)
        let places: [(path: String, about: RouteSubject)] = [
            ("/journal/classes/{class}/lessons/{day}/{number}/roll", .schoolClass(parameter: "class")),
            ("/journal/groups/{group}/lessons/{day}/{number}/roll", .group(parameter: "group")),
            ("/journal/lessons/{lesson}/roll", Learners.substitute),
        ]
        for (path, about) in places {
            book.post(path, .enterLessons, about: about, inputs: NamedLesson.inputs) { try await roll.save($0) }
        }
    }

    static func address(of lesson: OwnLessons.Lesson) -> String {
        let key = lesson.key
        let number = lesson.slot.number
        guard lesson.isOwn else { return Routes.address("/journal/lessons/{lesson}/roll", key.lessonID) }
        if let group = key.addressedGroup {
            return Routes.address("/journal/groups/{group}/lessons/{day}/{number}/roll", group, key.day, number)
        }
        return Routes.address("/journal/classes/{class}/lessons/{day}/{number}/roll", key.classID, key.day, number)
    }

    /// Marks a lesson as held, and publishes that if its topic or homework was entered ahead. The lesson's row must already exist.
    static func record(_ key: LessonKey, at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws {
        let wasPlanned: Bool? = try tx.first(
            "update lesson set called_at = \(now) where id = \(key.lessonID) and called_at is null returning num_nonnulls(topic, homework) > 0",
            as: Bool.self)
        if wasPlanned == true { try LessonFiles.announce(key.lessonID, in: tx, outbox: outbox) }
    }

    static func hasBegun(_ key: LessonKey, _ timetable: SchoolTimetable, _ visit: Visit) -> Bool {
        visit.zone.date(key.day, timetable.bell(key.number, of: key.classID, on: key.day)?.starts ?? .midnight) <= visit.now
    }

    /// Records that everybody was present, without changing any cell.
    /// If the lesson is closed, or somebody has marked an absence meanwhile, it redirects to the lesson instead.
    private func save(_ visit: Visit) async throws -> Answer {
        let named: NamedLesson? = try await NamedLesson(visit.formReader())
        let address = try await database.transaction { [outbox] tx -> String in
            let learners = try Learners(visit, in: tx)
            let (day, number) = try learners.place(of: named, visit)
            let timetable = learners.timetable
            let slots: [SchoolTimetable.Slot] = timetable.slots(of: learners.classID, on: day).filter {
                $0.number == number && learners.allow($0) && named?.matches($0, of: learners.classID, on: day) != false
            }
            guard let slot = slots.first else { throw Problem.notFound }
            let key = slot.key(in: learners.classID, on: day)
            guard Self.hasBegun(key, timetable, visit) else { throw Self.notBegun }
            try key.lock(in: tx)
            if try LessonChange.find(lesson: key.lessonID, in: tx)?.isCancelled == true { throw Problem.notFound }
            let absent = try tx.first(
                "select person_id from attendance where lesson_id = \(key.lessonID) and state in ('absent', 'excused') limit 1",
                as: UUID.self)
            guard absent == nil, try LessonLock(visit, learners, day, in: tx).mayWrite else {
                return learners.only == nil
                    ? TeacherAddress.gradebook(key.classID, slot.subject, day, number, group: key.addressedGroup)
                    : learners.address(day, number)
            }
            if try WrittenLesson.find(key.lessonID, in: tx) == nil {
                try RecordLesson(
                    slot: key, school: learners.school, subject: slot.subject, topic: nil, homework: nil, works: [:],
                    teacher: visit.viewer.personID, teacherName: visit.viewer.name
                ).run(at: visit.now, in: tx, outbox: outbox)
            }
            try Self.record(key, at: visit.now, in: tx, outbox: outbox)
            let call: RegisterCall = RegisterCall(key, learners, visit)
            try call.confirmAll(at: visit.now, in: tx)
            let home: LessonAtHome = try LessonAtHome(key, slot, learners.pupils, timetable, in: tx)
            try call.see(teacher: visit.viewer.personID, with: home.days.values, at: visit.now, in: tx)
            return Routes.address("/journal/gradebook", query: ["saved": 1, "confirmed": key.lessonID])
        }
        return .seeOther(address)
    }
}

extension RegisterCall {
    init(_ key: LessonKey, _ learners: Learners, _ visit: Visit) {
        let bell: SchoolTimetable.Bell? = learners.timetable.bell(key.number, of: key.classID, on: key.day)
        self.init(key: key, school: learners.school, bell: bell, zone: visit.zone)
    }
}
