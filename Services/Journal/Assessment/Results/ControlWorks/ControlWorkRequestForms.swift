import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The deputy head answers a request for a control work, or its teacher takes it back.
struct ControlWorkRequestForms {
    struct Fields: Inputs {
        let allows = Input<Bool>.choice("allows", among: [("yes", true, nil), ("no", false, nil)])
        let answer = Input.line("answer", .tr("If you decline: a word to the teacher"), maximumLength: 300).optional
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func answer(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let work = try visit.uuid("work")
        let (allows, words) = try await visit.formReader().read(Self.inputs.allows, Self.inputs.answer)
        let period = try await database.transaction { [outbox] tx -> String in
            try ControlWorkForms.lock(schoolClass, in: tx)
            let stored = try tx.first(
                "select day, is_allowed from control_work_request where id = \(work) and class_id = \(schoolClass)", as: Day.self,
                Bool?.self)
            guard let (day, isAllowed) = stored, let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let plan = try ClassPlan(record, today: visit.today, in: tx)
            let period = plan.periods.period(on: day).key
            // The same answer sent twice is one.
            guard isAllowed != allows else { return period }
            guard let request = try ControlWorkRequest.open(in: schoolClass, from: visit.today, in: tx).first(where: { $0.id == work })
            else { throw FieldErrors(["form": visit.tr("This request no longer waits: it was answered or taken back.")]) }
            let key = request.key
            if allows {
                guard plan.lessons(of: request.subject, to: key.groupID, on: key.day).contains(key) else {
                    throw FieldErrors(["form": visit.tr("That lesson is no longer in the timetable. Decline the request.")])
                }
                let allowed = ControlWork(
                    key: key, subject: request.subject, title: request.title, reason: request.reason, by: request.teacherName)
                try allowed.save(at: request.schoolID, by: request.teacherID, now: visit.now, in: tx)
                try AnnounceClassDays(school: request.schoolID).run(at: visit.now, in: tx, outbox: outbox)
            }
            try ControlWorkRequest.answer(work, allows: allows, words: words, on: visit.today, in: tx, outbox: outbox)
            return period
        }
        return .seeOther(TeacherAddress.controlWorks(schoolClass, group: nil, query: ["period": period, "saved": 1]))
    }

    func withdraw(_ visit: Visit) async throws -> Answer {
        let work = try visit.uuid("work")
        let address = try await database.transaction { [outbox] tx -> String in
            let learners = try Learners(visit, in: tx)
            try ControlWorkForms.lock(learners.classID, in: tx)
            let subject = try tx.first(
                """
                select subject from control_work_request
                where id = \(work) and class_id = \(learners.classID) and group_id is not distinct from \(learners.part)
                    and asked_by = \(visit.viewer.personID)
                """, as: String.self)
            guard let subject else { throw Problem.notFound }
            try ControlWorkRequest.withdraw(work, in: tx, outbox: outbox)
            return TeacherAddress.controlWorks(learners.classID, group: learners.part, query: ["subject": subject, "saved": 1])
        }
        return .seeOther(address)
    }
}
