import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Gives a lesson's topic and homework to the teacher's other classes, or takes them back.
///
/// Topic and homework are decided apart. Each is written only where nothing stands, or where this lesson's copy stands unchanged.
struct ShareLesson {
    struct Fields: Inputs {
        let isAsked: Input<Bool> = Input.yesWhenSent("share", value: "1")
        /// The lesson that gets the copy; `{row}` is its class or subgroup. A class without one is left as it is.
        let lesson: Input<UUID?> = Input.identifier("share-{row}").optional
        /// The class or subgroup from which the copy is taken back, or the lesson's own for all of them.
        let takenBack: Input<UUID?> = Input.identifier("unshare").optional

        func isPressed(in reader: FormReader) -> Bool { reader.has(isAsked) || reader.has(takenBack) }
    }

    static let inputs: Fields = Fields()
    let classes: OtherClasses
    let visit: Visit
    let outbox: Outbox

    /// Must precede the lock of the source, because two lessons may be given to each other at once.
    static func lock(_ school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("select pg_advisory_xact_lock(hashtext('lesson_copy'), hashtext(\(school.text)))")
    }

    func run(_ reader: FormReader, in tx: borrowing Transaction) throws {
        if reader.has(Self.inputs.takenBack) {
            let group: UUID? = reader[Self.inputs.takenBack]
            for target in classes.targets where group == target.id || group == classes.learners.id {
                if let lesson = classes.chosen(in: target) { try write(nil, to: lesson, of: target, in: tx) }
            }
            return
        }
        let source: LessonTask = classes.source
        guard source.topic != nil || source.homework != nil else { throw refusal(visit.tr("Write the topic or the homework first.")) }
        let wanted: [(target: OtherClasses.Target, lesson: UUID)] = classes.targets.compactMap { target in
            reader[Self.inputs.lesson.row(target.id.text)].map { (target, $0) }
        }
        guard !wanted.isEmpty else { throw refusal(visit.tr("Choose a lesson of at least one class.")) }
        for (target, id) in wanted {
            guard let lesson = target.lessons.first(where: { $0.lessonID == id }), classes.isHeld(lesson) else { throw notHeld(target) }
            if let former = classes.chosen(in: target), former.lessonID != id { try write(nil, to: former, of: target, in: tx) }
            try write(source, to: lesson, of: target, in: tx)
        }
    }

    private func refusal(_ words: String) -> FieldErrors { FieldErrors(Self.inputs.isAsked, words) }

    private func notHeld(_ target: OtherClasses.Target) -> FieldErrors {
        refusal(visit.tr("%@: this lesson is not held. Choose another one.", target.title))
    }

    /// - Parameter source: what the lesson is given; nil takes the copy back.
    private func write(_ source: LessonTask?, to key: LessonKey, of target: OtherClasses.Target, in tx: borrowing Transaction) throws {
        let id: UUID = key.lessonID
        let origin: UUID = classes.key.lessonID
        let learners: Learners = try Learners(of: target.id, on: key.day, visit, in: tx)
        guard try LessonLock(visit, learners, key.day, in: tx).mayWrite else {
            throw refusal(visit.tr("%@: this lesson is closed.", target.title))
        }
        try key.lock(in: tx)
        if source != nil, try LessonChange.find(lesson: id, in: tx)?.isCancelled == true { throw notHeld(target) }
        let before: LessonTask = try LessonTask.of(id, at: learners.school, in: tx)
        let writesTopic: Bool = before.topic == nil || before.hasTopic(from: origin)
        let isFree: Bool = before.homework == nil && !before.hasSubmissions
        let writesHomework: Bool = isFree && source?.homework != nil || before.hasHomework(from: origin)
        let work: LessonWork = try WrittenLesson.find(id, in: tx)?.work ?? LessonWork()
        try RecordLesson(
            slot: key, school: learners.school, subject: classes.subject, topic: writesTopic ? source?.topic : before.topic,
            homework: writesHomework ? source?.homework : before.homework, due: before.due, works: [LessonWork.first: .init(work: work)],
            teacher: visit.viewer.personID, teacherName: visit.viewer.name
        ).run(at: visit.now, in: tx, outbox: outbox)
        if writesHomework {
            let isTicked: Bool = source != nil && needsSubmission(HandInTick(key, classes.subject, due: before.due, learners))
            let minutes: Int? = (isFree ? before.minutes : nil) ?? source?.minutes
            try tx.execute("update lesson set homework_minutes = \(minutes), needs_submission = \(isTicked) where id = \(id)")
            if try LessonFiles.replace(on: id, byCopiesOf: source?.files.map(\.id) ?? [], from: Self.inputs.isAsked.name, visit, in: tx) {
                try LessonFiles.announce(id, in: tx, outbox: outbox)
            }
        }
        let after: LessonTask = try LessonTask.of(id, at: learners.school, in: tx)
        try tx.execute("delete from lesson_copy where source_id = \(origin) and lesson_id = \(id)")
        guard source != nil else { return try BlankLesson.remove(id, in: tx) }
        try tx.execute(
            """
            insert into lesson_copy (source_id, lesson_id, topic, homework)
            values (\(origin), \(id), \(writesTopic ? after.topic : nil), \(writesHomework ? after.fingerprint : nil))
            """)
    }

    /// A tick that the teacher has set or removed herself goes along. Otherwise the other class has its own default.
    private func needsSubmission(_ there: HandInTick) -> Bool {
        let source: LessonTask = classes.source
        guard source.schoolTakesWork, there.isPossible, HomeworkText.isTask(source.homework) else { return false }
        let usual: Bool = HandInTick(classes.key, classes.subject, due: source.due, classes.learners).isUsual()
        return source.needsSubmission == usual ? there.isUsual() : source.needsSubmission
    }
}
