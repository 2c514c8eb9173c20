import Foundation
import Kernel
import Postgres
import Web

/// The topic, work and homework that a gradebook's plan suggests for a lesson (KT-4).
struct PlanOffer: Sendable {
    /// The offer goes along with the lesson's form, so that what the teacher saw is what he takes.
    struct Fields: Inputs {
        let isTaken = Input.yesWhenSent("plan", value: "1")
        let topic = Input.line("plan-topic", maximumLength: PlanLine.longestText).optional
        let work = Input.line("plan-work", maximumLength: PlanLine.longestWork).optional
        let homework = Input.line("plan-homework", maximumLength: PlanLine.longestText).optional
        let minutes = Input.whole("plan-minutes", in: HomeworkMinutes.range).optional
    }

    /// The offer as the partial `plans/offer` shows it.
    struct Shown: Encodable, Sendable, Equatable {
        /// The lesson's position in the plan, such as № 16 of 34; nil where the plan has nothing for the lesson.
        let place: String?
        /// The topic that accepting the offer would fill in; nil if one is already recorded or the lesson is closed.
        let topic: String?
        let work: String?
        let homework: String?
        let minutes: Int?
        let isOffered: Bool
        /// The plan's page; nil for a substitute.
        let address: String?
        let shortage: String?
    }

    private struct Lines: Hashable {
        let group: UUID
        let plan: UUID
        let numbers: ClosedRange<Int>
    }

    static let inputs = Fields()
    /// A line is current as long as the ``GroupSnapshot`` with which it was read.
    private static let lines: BoundedCache<Lines, (snapshot: UUID, line: PlanLine?)> = BoundedCache(megabytes: 4)

    private let address: String
    private var found: (numbers: ClosedRange<Int>, count: Int, line: PlanLine)?
    private var shortage = 0

    init(_ key: LessonKey, _ subject: String, _ learners: Learners, today: Day, in tx: borrowing Transaction) throws {
        let book = PlanYear.Book(classID: key.classID, groupID: key.groupID, subject: subject)
        address = PlanProgress.address(book.id, subject)
        let year = try PlanYear(
            of: [key.classID], learners.timetable, with: key.day, subject: subject, today: today, learners: learners, in: tx)
        guard let course = year.course(of: book) else { return }
        shortage = year.shortage(of: course, in: book)
        guard let numbers = course.lines(of: PlanLesson(day: key.day, number: key.number)) else { return }
        let wanted: Lines = Lines(group: learners.id, plan: course.use.plan, numbers: numbers)
        found = try Self.line(wanted, learners.groupSnapshot, in: tx).map { (numbers, course.use.count, $0) }
    }

    private static func line(_ wanted: Lines, _ snapshot: GroupSnapshot, in tx: borrowing Transaction) throws -> PlanLine? {
        if let known = lines[wanted], known.snapshot == snapshot.version { return known.line }
        let line: PlanLine? = PlanLine(joining: try PlanLine.of(wanted.plan, wanted.numbers, in: tx))
        let texts: [String?] = [line?.section, line?.topic, line?.work, line?.homework]
        if tx.isRead { lines.store((snapshot.version, line), for: wanted, bytes: texts.reduce(0) { $0 + ($1?.heapBytes ?? 0) }) }
        return line
    }

    /// - Parameter hasWork: whether the lesson's work has a name, written or planned.
    func shown(_ written: WrittenLesson?, hasWork: Bool, mayWrite: Bool, isSubstitute: Bool, _ visit: Visit) -> Shown {
        // Once the plan's topic stands there, what else is empty was left so on purpose.
        let line = mayWrite && written?.topic != found?.line.topic ? found?.line : nil
        let topic = written?.topic == nil ? line?.topic : nil
        let homework = written?.homework == nil ? line?.homework : nil
        return Shown(
            place: found.map { visit.tr("By the plan: № %@ of %@", Self.text($0.numbers), $0.count) }, topic: topic,
            work: hasWork || topic == nil ? nil : line?.work, homework: homework, minutes: homework == nil ? nil : line?.minutes,
            isOffered: topic != nil || homework != nil, address: isSubstitute ? nil : address,
            shortage: Self.words(shortage: shortage, visit))
    }

    /// Returns a range of line numbers as text: `16`, `33–34`.
    static func text(_ numbers: ClosedRange<Int>) -> String {
        numbers.count == 1 ? "\(numbers.lowerBound)" : "\(numbers.lowerBound)–\(numbers.upperBound)"
    }

    /// Returns the number of missing lessons in words, `не хватает 1 урока`; nil for none.
    static func words(shortage: Int, _ visit: Visit) -> String? {
        shortage > 0 ? visit.trn(shortage, "%d lesson is lacking", "%d lessons are lacking") : nil
    }
}

/// The plan's offer as the teacher accepted it in a lesson's form. It fills empty fields and replaces nothing.
struct TakenOffer {
    let topic: String?
    let homework: String?
    let minutes: Int?
    private let work: String?

    /// Returns nil unless the teacher pressed the button that accepts the offer.
    init?(_ reader: FormReader) {
        let inputs = PlanOffer.inputs
        guard reader[inputs.isTaken] == true else { return nil }
        (topic, homework, minutes, work) = (reader[inputs.topic], reader[inputs.homework], reader[inputs.minutes], reader[inputs.work])
    }

    /// Returns the lesson's works with the plan's work added.
    /// If the lesson already has marks, the plan's work gets a new column, so that those keep their weight.
    func naming(_ works: [Int: LessonWork], hasMarks: Bool) -> [Int: LessonWork] {
        guard let work, works[LessonWork.first]?.title == nil, !works.values.contains(where: { $0.title == work }),
            let place = hasMarks ? LessonWork.places.first(where: { works[$0] == nil }) : LessonWork.first
        else { return works }
        var works = works
        let typed = works[place].flatMap { $0.tenths == LessonWork().tenths ? nil : $0.tenths }
        works[place] = LessonWork(title: work, tenths: typed ?? PlanLine.tenths(ofWork: work) ?? LessonWork().tenths)
        return works
    }
}
