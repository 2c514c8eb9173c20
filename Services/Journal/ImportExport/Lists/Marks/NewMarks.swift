import Directory
import Events
import Foundation
import Kernel
import Postgres
import Tables

/// The marks and absences of a file that the gradebooks lack. Nothing that is stored is changed.
struct NewMarks {
    /// A pupil's cells of one subject and day.
    private struct Cells {
        let key: StoredCells.PupilDay
        let classID: UUID
        var read: [(entry: MarkEntry, cell: GridCell)]
        var slots: [SchoolTimetable.Slot] = []
    }

    private struct Gap: Hashable {
        let why: GridLessons.Missing?
        let schoolClass: String
        let subject: String
    }

    private(set) var lessons: [LessonKey: WriteLessons.Lesson] = [:]
    /// Whether adding lessons to the timetable's days would take more cells.
    private(set) var lacksLessons = false
    private var tally: MarkTally
    private let held: HeldLessons
    private let names: TeacherNames
    private let classNames: [UUID: String]
    /// Whether the file gives any mark a kind of work or a weight.
    private let namesWorks: Bool
    private var stored: StoredCells
    /// The days without a lesson; under no reason, those on which one is added.
    private var gaps: [Gap: Set<Day>] = [:]

    /// - Parameter addsLessons: whether a lesson is added on a day whose timetable lacks it.
    init(
        _ entries: [MarkEntry], _ timetable: SchoolTimetable, _ places: ListedPlaces, today: Day, addsLessons: Bool,
        tally: inout MarkTally, in tx: borrowing Transaction
    ) throws {
        let rules: AssessmentRules = try AssessmentRules.of(school: timetable.school, in: tx)
        var all: [Cells] = Self.cells(of: entries, places, rules, today: today, account: &tally.account)
        let held = try HeldLessons(timetable, all.map { ($0.classID, $0.key.day) }, in: tx)
        let classes: [ClassRecord] = try Directory.classes(ofSchool: timetable.school, in: tx)
        let classNames: [UUID: String] = Dictionary(classes.map { ($0.id, $0.name.compact) }) { first, _ in first }
        var finder = GridLessons(held, places, addsAll: addsLessons)
        var ids: Set<UUID> = []
        for (index, one) in all.enumerated() {
            do throws(GridLessons.Missing) {
                all[index].slots = try finder.slots(
                    of: one.key.pupil, in: one.classID, one.key.subject, on: one.key.day)
                ids.formUnion(all[index].slots.map { $0.key(in: one.classID, on: one.key.day).lessonID })
            } catch {
                // A subgroup is lacking to one pupil, a lesson to all.
                let who: String = error == .noGroup ? one.read[0].entry.name : classNames[one.classID] ?? ""
                gaps[Gap(why: error, schoolClass: who, subject: one.key.subject), default: []].insert(one.key.day)
                lacksLessons = lacksLessons || error == .noLesson
            }
        }
        all.removeAll(where: \.slots.isEmpty)
        namesWorks = all.contains { $0.read.contains { $0.entry.work != nil || !$0.cell.works.isEmpty } }
        self.held = held
        self.classNames = classNames
        self.tally = tally
        names = try TeacherNames(of: timetable, in: tx)
        stored = try StoredCells(all.map(Self.storedKey), lessons: Array(ids), school: timetable.school, in: tx)
        for one in all {
            addMarks(of: one)
            addSigns(of: one)
        }
        for lesson in lessons.values where finder.new.contains(lesson.id) {
            let gap = Gap(why: nil, schoolClass: classNames[lesson.key.classID] ?? "", subject: lesson.subject)
            gaps[gap, default: []].insert(lesson.key.day)
        }
        explain()
        tally = self.tally
    }

    /// The key under which the gradebook has these cells: with the lesson's own spelling of the subject.
    private static func storedKey(_ one: Cells) -> StoredCells.PupilDay {
        StoredCells.PupilDay(pupil: one.key.pupil, day: one.key.day, subject: one.slots[0].subject)
    }

    /// Reads the cells and gathers them by pupil, subject and day, each with the pupil's class of that day.
    private static func cells(
        of entries: [MarkEntry], _ places: ListedPlaces, _ rules: AssessmentRules, today: Day,
        account: inout CellAccount
    ) -> [Cells] {
        var all: [Cells] = []
        var indices: [StoredCells.PupilDay: Int] = [:]
        var early: [String] = []
        for entry in entries where !entry.heading.isPart {
            func skip(_ why: Sentence) { entry.skip(why: why, in: &account) }
            guard let day = entry.heading.day(inYear: entry.year), day <= today else {
                skip(Sentence("This day has not come yet, or is not in the calendar: check the school year."))
                continue
            }
            guard let cell = GridCell(entry.text, by: rules) else {
                skip(
                    Sheet.fault(of: entry.text)
                        ?? Sentence("It is no mark and no sign of absence: write 5, 4/3, н, б, у or оп."))
                continue
            }
            guard let stay = places.stay(of: entry.pupil.id, on: day) else {
                skip(Sentence("The pupil was in no class of this school on that day."))
                continue
            }
            let key: StoredCells.PupilDay = .init(pupil: entry.pupil.id, day: day, subject: entry.subject)
            if let index = indices[key], all[index].read[0].entry.line != entry.line {
                skip(Sentence("Another row has this pupil, subject and day already, and only that one is read."))
                continue
            }
            if !stay.includes(day), !early.contains(entry.name) { early.append(entry.name) }
            if cell.marks.count > 1, entry.text.contains(".") {
                account.guess(Sentence("«%@» is read as several marks.", entry.text))
            }
            let index: Int = indices[key] ?? all.count
            if index == all.count { all.append(Cells(key: key, classID: stay.classID, read: [])) }
            indices[key] = index
            all[index].read.append((entry, cell))
        }
        if !early.isEmpty {
            account.guess(
                Sentence(
                    "Admitted later by our records: %@. Earlier marks go to their first class; check the dates.",
                    early.prefix(10).joined(separator: ", ") + (early.count > 10 ? " …" : "")))
        }
        return all
    }

    private func lesson(_ slot: SchoolTimetable.Slot, of one: Cells) -> WriteLessons.Lesson {
        let key: LessonKey = slot.key(in: one.classID, on: one.key.day)
        return lessons[key]
            ?? WriteLessons.Lesson(
                key, subject: slot.subject, teachers: held.teachers(of: slot, to: key.classID), names: names.byID)
    }

    /// Adds the marks that the pupil's day lacks. A day that has a mark which the file has not is a teacher's own.
    private mutating func addMarks(of one: Cells) {
        var others: [(value: String, work: LessonWork)] = stored.marks[Self.storedKey(one)] ?? []
        var erased: [String] = stored.erased[Self.storedKey(one)] ?? []
        let written: String = others.map(\.value).joined(separator: " ")
        var unmatched: [(entry: MarkEntry, mark: String, work: GridWork)] = []
        // Of two equal marks, the stored one is that of the same work.
        for (entry, cell) in one.read {
            for (place, mark) in cell.marks.enumerated() {
                let work: GridWork = (cell.works[place] ?? GridWork()).over(entry.work)
                if let index = others.firstIndex(where: { $0.value == mark && work.isMeant(by: $0.work) }) {
                    others.remove(at: index)
                    tally.known += 1
                } else {
                    unmatched.append((entry, mark, work))
                }
            }
        }
        var new: [(entry: MarkEntry, mark: String, work: GridWork)] = []
        for (entry, mark, work) in unmatched {
            if let index = others.firstIndex(where: { $0.value == mark }) {
                others.remove(at: index)
                tally.known += 1
                guard work != GridWork() else { continue }
                tally.account.guess(
                    Sentence(
                        "%@, %@: marks that the gradebook has already keep their kind of work and weight.",
                        one.key.subject, one.key.day.short))
            } else if let index = erased.firstIndex(of: mark) {
                erased.remove(at: index)
                entry.skip(
                    why: Sentence("A teacher has erased the %@ of this day: it is not put back.", mark),
                    in: &tally.account)
            } else {
                new.append((entry, mark, work))
            }
        }
        if let first = new.first, !others.isEmpty {
            return first.entry.skip(why: Self.differs(written), in: &tally.account)
        }
        for (entry, mark, work) in new { add(mark, for: work, entry, of: one) }
    }

    private mutating func add(_ mark: String, for wanted: GridWork, _ entry: MarkEntry, of one: Cells) {
        var lesson: WriteLessons.Lesson = lesson(one.slots[min(entry.order, one.slots.count - 1)], of: one)
        let seat: StoredCells.Seat = .init(lesson: lesson.id, pupil: one.key.pupil)
        guard let place = place(for: wanted, seat, in: lesson) else {
            let why = Sentence("A lesson has room for %@ marks of a pupil.", "\(LessonWork.places.count)")
            return entry.skip(why: why, in: &tally.account)
        }
        stored.places[seat, default: []].insert(place)
        let joined: LessonWork? = teachersWork(at: place, of: lesson.id)
        if joined == nil, lesson.works[place] == nil {
            lesson.works[place] = WriteLessons.Work(
                title: wanted.title ?? (place == LessonWork.first ? nil : WorkKind.answer.title),
                tenths: wanted == GridWork() ? nil : wanted.stored.tenths)
        }
        lesson.works[place, default: WriteLessons.Work()].marks[seat.pupil] = .init(value: mark, comment: nil)
        lessons[lesson.key] = lesson
        tally.marks += 1
        let work: LessonWork = joined ?? wanted.stored
        let shown: String = work.tenths == 10 ? mark : "\(mark)×\(work.weightText)"
        tally.show(shown, under: one.key.day.short, of: entry, in: classNames[one.classID] ?? "")
        explain(wanted, joining: joined, of: one)
    }

    /// Returns a stored work, unless it is a lesson's first and nobody has named it or given a mark in it.
    private func teachersWork(at place: Int, of lesson: UUID) -> LessonWork? {
        let work: LessonWork? = stored.works[lesson]?[place]
        return work == LessonWork() && !stored.marked.contains(lesson) ? nil : work
    }

    /// Returns the place of the lesson's work that a mark belongs to, or else one that has no work yet.
    ///
    /// Marks of a file that names no works join whatever the lesson has.
    private func place(for wanted: GridWork, _ seat: StoredCells.Seat, in lesson: WriteLessons.Lesson) -> Int? {
        let free: [Int] = LessonWork.places.filter { stored.places[seat]?.contains($0) != true }
        guard namesWorks else { return free.first }
        let same: Int? = free.first { place in
            if let work = teachersWork(at: place, of: lesson.id) { return wanted.isMeant(by: work) }
            guard let work = lesson.works[place]?.after(nil), work.tenths == wanted.stored.tenths else { return false }
            return work.title ?? WorkKind.answer.title == wanted.title ?? WorkKind.answer.title
        }
        return same ?? free.first { lesson.works[$0] == nil && teachersWork(at: $0, of: lesson.id) == nil }
    }

    static func differs(_ stored: String) -> Sentence {
        Sentence("The gradebook has «%@» here, and that stays. If it is wrong, the teacher corrects it in the gradebook.", stored)
    }

    private mutating func explain(_ wanted: GridWork, joining work: LessonWork?, of one: Cells) {
        if one.slots.count > 1 {
            tally.account.guess(
                Sentence("Where a day has two lessons of a subject, its columns and signs go to them in their order."))
        }
        guard let work, work.tenths != 10 || LessonWork.isTelling(work.title) else {
            return tally.account.guess(Self.note(on: wanted))
        }
        tally.account.guess(
            Sentence(
                "%@, %@: the marks join the lesson's work «%@», with weight %@.", one.key.subject, one.key.day.short,
                work.title ?? WorkKind.answer.title, work.weightText))
    }

    private static func note(on work: GridWork) -> Sentence {
        let weight: String = work.stored.weightText
        guard work.tenths == nil else {
            return Sentence("«%@» has the weight %@, as the file says.", work.title ?? WorkKind.answer.title, weight)
        }
        return work.title.map { Sentence("The file gives «%@» no weight, so it has the usual one: %@.", $0, weight) }
            ?? Sentence("A mark without a kind of work counts as an answer in class, with weight 1.")
    }

    private mutating func addSigns(of one: Cells) {
        for (entry, cell) in one.read {
            for (offset, sign) in cell.signs.enumerated() {
                var lesson: WriteLessons.Lesson = lesson(
                    one.slots[min(entry.order + offset, one.slots.count - 1)], of: one)
                let seat: StoredCells.Seat = .init(lesson: lesson.id, pupil: one.key.pupil)
                let text: String = RegisterSign.text(sign.state, sign.reason) ?? ""
                guard let old = stored.attendances[seat] else {
                    stored.attendances[seat] = sign
                    lesson.attendances[seat.pupil] = sign
                    lessons[lesson.key] = lesson
                    tally.absences += 1
                    tally.show(text, under: one.key.day.short, of: entry, in: classNames[one.classID] ?? "")
                    continue
                }
                let written: String? = RegisterSign.text(old.state, old.reason)
                if lesson.attendances[seat.pupil] != nil {
                    entry.skip(
                        why: Sentence("It has more signs than the day has lessons: the first is read."),
                        in: &tally.account)
                } else if written == text || text == "н" && [.absent, .excused].contains(old.state) {
                    // A reason that was given later contradicts no «н».
                    tally.known += 1
                } else {
                    let why: Sentence = written.map(Self.differs) ?? Sentence("A teacher has erased the absence here.")
                    entry.skip(why: why, in: &tally.account)
                }
            }
        }
    }

    /// Names the days without a lesson; those whose cells are left out come first.
    private mutating func explain() {
        let sentences: [(isAdded: Bool, sentence: Sentence)] = gaps.map { gap, days in
            let list: String = days.sorted().map(\.short).joined(separator: ", ")
            let sentence: Sentence =
                switch gap.why {
                case .dayOff:
                    Sentence(
                        "%@, %@: no school day by the calendar, so left out: %@.", gap.schoolClass, gap.subject, list)
                case .noLesson:
                    Sentence("%@, %@: no lesson in the timetable, so left out: %@.", gap.schoolClass, gap.subject, list)
                case .noGroup:
                    Sentence(
                        "%@, %@: the pupil is in no subgroup, so left out: %@.", gap.schoolClass, gap.subject, list)
                case nil:
                    Sentence(
                        "%@, %@: no lesson in the timetable, so one is added: %@.", gap.schoolClass, gap.subject, list)
                }
            return (gap.why == nil, sentence)
        }
        tally.missing = sentences.sorted {
            ($0.isAdded ? 1 : 0, "\($0.sentence)") < ($1.isAdded ? 1 : 0, "\($1.sentence)")
        }.map(\.sentence)
    }
}
