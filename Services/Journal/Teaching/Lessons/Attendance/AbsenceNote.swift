import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A parent's note, or a staff entry: a child will not be there (JR-17).
package struct AbsenceNote: Sendable, Equatable {
    package let id: UUID
    package var schoolID: UUID
    /// For a part of a day, the class whose bells its form showed.
    package var classID: UUID
    package let personID: UUID
    package var term: AbsenceTerm
    package var reason: AbsenceNoteReason
    /// The parent's own text. It is never published; at the school only staff who may read this child's notes see it.
    package var words: String?
    package var writtenBy: UUID
    package var writtenAt: Date
    /// The class teacher who confirmed it.
    var confirmedBy: UUID?
    var confirmedAt: Date?
    var isWithdrawn = false
    var version: Int64 = 1
    /// When the note was first sent; nil if that time was not stored.
    var sentAt: Date?
    /// The days whose meals the note cancelled, as Canteen published them; `NoteMeals` shows them.
    /// `mealsCookedOn` has the days for which the note came too late.
    var mealsCancelledOn: [Day] = []
    var mealsCookedOn: [Day] = []
    /// The days among ``mealsCookedOn`` on which all those meals are free.
    var mealsFreeOn: [Day] = []
    /// The title of the trip that this note stands for in a lesson; such a note is never stored.
    package var trip: String?
    /// The last day on which the note holds, where its writer's rights end, or are restricted, before its own last day.
    var lapsesAfter: Day?
    /// Set if the note lapses because its writer may not take the child from school: it still cancels meals until this day.
    package var mealsUntil: Day?
    /// The last day for which a teacher has recorded the same absence himself.
    var recordedUntil: Day?
    /// Set where staff have let the pupil go: the time from which he may leave.
    package var leavesAt: TimeOfDay?
    /// The class whose lessons the note names, if its first day is the day of a move or transfer, or it ``namesOtherClass``.
    var numberedIn: UUID?
    /// Whether it is for a part of a day on which the orders now give the pupil another class, at any school.
    /// False for both classes of the day of a move, and for the class in which he began the day of a transfer.
    var namesOtherClass: Bool = false
    /// Whether it is for a part of a day on which the orders now give the pupil another school, or which he began at another school.
    var isOfOtherSchool: Bool = false
    /// The school that the pupil has on its first day by an order that is not yet carried out; nil once the note is confirmed.
    var comingSchoolID: UUID?
    /// What it covers by the bells of ``numberedIn``. ``timed(by:)`` sets it, but a note that ``isOfOtherSchool`` is read with it.
    var hoursOfMove: MissedHours?

    /// The maximum length of ``words``, in characters.
    static let longest = 500

    package var state: AbsenceNoteState { isWithdrawn ? .withdrawn : confirmedBy == nil ? .sent : .confirmed }

    /// The days and lessons for which the note holds; nil when its writer's rights ended before its first day.
    var heldTerm: AbsenceTerm? {
        guard let lapsesAfter, lapsesAfter < term.until else { return term }
        return lapsesAfter < term.from ? nil : AbsenceTerm(from: term.from, until: lapsesAfter)
    }

    /// The note with only the days that hold, which must not be saved; nil when none is left.
    var held: AbsenceNote? {
        heldTerm.map { term in
            var note = self
            note.term = term
            return note
        }
    }

    /// Returns the note with ``hoursOfMove``.
    func timed(by timetable: SchoolTimetable) -> AbsenceNote {
        guard !isOfOtherSchool else { return self }
        var note: AbsenceNote = self
        note.hoursOfMove = numberedIn.flatMap { term.hours(in: $0, timetable) }
        return note
    }

    /// Whether the note covers a lesson of any class.
    ///
    /// - Parameter timetable: that of the lesson's school.
    func takesIn(_ key: LessonKey, _ timetable: SchoolTimetable) -> Bool {
        guard numberedIn != nil else { return term.takesIn(key.number, on: key.day) }
        let bell: SchoolTimetable.Bell? = timetable.bell(key.number, of: key.classID, on: key.day)
        return term.takesIn(key.number, on: key.day, at: bell, during: timed(by: timetable).hoursOfMove)
    }

    /// Returns the note with ``lapsesAfter`` and ``mealsUntil`` as they are under these rights.
    ///
    /// What a teacher has written or recorded never lapses. A restriction voids the rest of a note, even if it ends earlier.
    func limited(by rights: GiverRights) -> AbsenceNote {
        func held(until last: Day?) -> Day { min(term.until, last.map { max($0, recordedUntil ?? $0) } ?? term.until) }
        let isOwn: Bool = isByTeacher
        let restriction: DayRange? = rights.restrictedDays(of: writtenBy, about: personID).ranges
            .first { $0.overlaps(DayRange(from: term.from, until: term.until)) }
        let entitled: Day = held(until: isOwn ? nil : rights.lastDay(of: writtenBy, about: personID))
        let excused: Day = min(entitled, held(until: isOwn ? nil : restriction?.from.map { $0 - 1 }))
        var note: AbsenceNote = self
        note.lapsesAfter = excused < term.until ? excused : nil
        note.mealsUntil = excused < entitled && term.from <= entitled ? entitled : nil
        return note
    }

    /// The reason that the note gives a missed lesson in the register.
    var registerReason: AbsenceReason { reason.inRegister }

    /// The event that publishes the note, with the days that hold and without the parent's words.
    package func told(_ timetable: SchoolTimetable) -> AbsenceNoteChanged {
        AbsenceNoteChanged(
            noteID: id, version: version, personID: personID, schoolID: schoolID, classID: classID, from: term.from,
            until: (heldTerm ?? term).until, firstLesson: term.firstLesson, lastLesson: term.lastLesson,
            awayFrom: term.firstLesson.flatMap { timetable.bell($0, of: classID, on: term.from)?.starts },
            awayUntil: term.lastLesson.flatMap { timetable.bell($0, of: classID, on: term.until)?.ends },
            reason: reason, state: state, at: writtenAt, mealsUntil: isWithdrawn ? nil : mealsUntil, leavesAt: leavesAt,
            writtenBy: writtenBy, isByStaff: isByTeacher, ended: isWithdrawn || heldTerm == nil)
    }
}

// MARK: - Reading

extension AbsenceNote: Record {
    package init(row: DatabaseRow) throws {
        let term = try AbsenceTerm(
            from: row["from_on"], until: row["until_on"], firstLesson: row["first_lesson"], lastLesson: row["last_lesson"])
        try self.init(
            id: row["id"], schoolID: row["school_id"], classID: row["class_id"], personID: row["person_id"], term: term,
            reason: AbsenceNoteReason(rawValue: row["reason"]) ?? .other, words: row["words"], writtenBy: row["written_by"],
            writtenAt: row["written_at"], confirmedBy: row["confirmed_by"], confirmedAt: row["confirmed_at"], isWithdrawn: row["ended"],
            version: row["version"], sentAt: row["sent_at"], mealsCancelledOn: row["meals_cancelled_on", as: [Day]?.self] ?? [],
            mealsCookedOn: row["meals_cooked_on", as: [Day]?.self] ?? [], mealsFreeOn: row["meals_free_on", as: [Day]?.self] ?? [],
            lapsesAfter: row["lapses_after"], mealsUntil: row["meals_until"], recordedUntil: row["recorded_until"],
            leavesAt: row["leaves_at"])
        if let places = try row["places", as: JSON<DayPlaces>?.self]?.value { follow(places) }
    }

    /// Sets what depends on the pupil's places on the note's first day.
    private mutating func follow(_ places: DayPlaces) {
        let own: UUID = classID
        let school: UUID = schoolID
        if confirmedBy == nil, places.isOrderComing { comingSchoolID = places.ordered?.schoolID }
        if let (former, next) = places.classChange { numberedIn = former.classID == own ? own : next.classID }
        guard !term.isWholeDays, places.goesByHours(noteOf: own) else { return }
        numberedIn = own
        guard let ordered = places.ordered else { return }
        let isFinished: Bool = places.finishing.contains { $0.place.classID == own && $0.move != .correction }
        namesOtherClass = ordered.classID != own && !isFinished
        isOfOtherSchool = ordered.schoolID != school || places.finishing.contains { $0.place.schoolID != school }
    }

    private static let columns: SQL = """
        select id, school_id, class_id, person_id, from_on, until_on, first_lesson, last_lesson, reason, words, written_by, written_at,
            confirmed_by, confirmed_at, ended, version, sent_at, meals_cancelled_on, meals_cooked_on, meals_free_on, lapses_after,
            recorded_until, meals_until, leaves_at,
            \(Directory.dayPlaces(of: "absence_note.person_id", on: "absence_note.from_on", unlessIn: "absence_note.class_id"))
                as places
        from absence_note
        """

    /// Reads notes, and the hours of those that are of another school, because no caller has that school's bells.
    private static func read(_ query: SQL, in transaction: borrowing Transaction) throws -> [AbsenceNote] {
        var notes: [AbsenceNote] = try transaction.records(query, as: AbsenceNote.self)
        var timetables: [UUID: SchoolTimetable] = [:]
        for index in notes.indices {
            let note: AbsenceNote = notes[index]
            guard note.isOfOtherSchool else { continue }
            if timetables[note.schoolID] == nil {
                timetables[note.schoolID] = try SchoolTimetable.of(school: note.schoolID, in: transaction)
            }
            if let timetable = timetables[note.schoolID] { notes[index].hoursOfMove = note.term.hours(in: note.classID, timetable) }
        }
        return notes
    }

    package static func rows(_ condition: SQL, in transaction: borrowing Transaction) throws -> [AbsenceNote] {
        try read("\(columns) where \(condition)", in: transaction)
    }

    /// A child's notes that were not over before a day, the latest first; those taken back too.
    static func of(_ child: UUID, since day: Day, in transaction: borrowing Transaction) throws -> [AbsenceNote] {
        try rows("person_id = \(child) and until_on >= \(day) order by from_on desc, written_at desc", in: transaction)
    }

    /// The pupils' notes that hold on some of these days, each with only the days that hold, the confirmed ones first.
    static func standing(of people: [UUID], from: Day, to: Day, in transaction: borrowing Transaction) throws -> [AbsenceNote] {
        guard !people.isEmpty else { return [] }
        return try read(standingQuery(of: people, from: from, to: to), in: transaction).compactMap(\.held)
    }

    /// The same notes, and those of parents who may not take the child from school, each as it is stored.
    static func standingOrRestricted(of people: [UUID], from: Day, to: Day, in tx: borrowing Transaction) throws -> [AbsenceNote] {
        people.isEmpty ? [] : try read(standingOrRestrictedQuery(of: people, from: from, to: to), in: tx)
    }

    static func standingOrRestrictedQuery(of people: [UUID], from: Day, to: Day) -> SQL {
        standingQuery(of: people, from: from, to: to, or: "meals_until is not null")
    }

    static func standingQuery(of people: [UUID], from: Day, to: Day, or isWanted: SQL = "false") -> SQL {
        """
        \(columns) where person_id = any(\(people)) and from_on <= \(to) and until_on >= \(from) and not ended
            and (lapses_after is null or lapses_after >= \(from) or \(isWanted))
        order by confirmed_by is null, written_at, id
        """
    }
}

// MARK: - Writing

extension AbsenceNote {
    /// Takes one change of a child's notes after the other: both parents, or two teachers, may press at once.
    static func lock(_ child: UUID, in transaction: borrowing Transaction) throws {
        try transaction.execute("select pg_advisory_xact_lock(hashtextextended(\(child.text), 2))")
    }

    /// The child's existing note that covers these days and lessons. One by which staff have let him go stands for no other.
    ///
    /// - Parameter schoolClass: the class whose lessons `term` names.
    static func saying(
        _ term: AbsenceTerm, of child: UUID, numberedIn schoolClass: UUID, in transaction: borrowing Transaction
    ) throws -> AbsenceNote? {
        try standing(of: [child], from: term.from, to: term.until, in: transaction).first { note in
            note.leavesAt == nil && note.term.takesIn(term) && !note.namesOtherClass
                && (note.term.isWholeDays || (note.numberedIn ?? schoolClass) == schoolClass)
        }
    }

    /// Returns one of a child's notes, locked until the transaction ends.
    static func locked(_ id: UUID, of child: UUID, in transaction: borrowing Transaction) throws -> AbsenceNote? {
        try rows("id = \(id) and person_id = \(child) for update", in: transaction).first
    }

    /// Saves the note and publishes its event, with the hours of its own school even if `timetable` is another's.
    func save(_ timetable: SchoolTimetable, in transaction: borrowing Transaction, outbox: Outbox) throws {
        let saved: AbsenceNote = limited(by: try Directory.rights(ofGivers: [writtenBy], in: transaction))
        try transaction.execute(
            """
            insert into absence_note
                (id, school_id, class_id, person_id, from_on, until_on, first_lesson, last_lesson, reason, words, written_by, written_at,
                confirmed_by, confirmed_at, ended, version, sent_at, lapses_after, recorded_until, meals_until, leaves_at)
            values (\(id), \(schoolID), \(classID), \(personID), \(term.from), \(term.until), \(term.firstLesson), \(term.lastLesson),
                \(reason.rawValue), \(words), \(writtenBy), \(writtenAt), \(confirmedBy), \(confirmedAt), \(isWithdrawn), \(version),
                \(sentAt), \(saved.lapsesAfter), \(recordedUntil), \(saved.mealsUntil), \(leavesAt))
            on conflict (id) do update set from_on = excluded.from_on, until_on = excluded.until_on, first_lesson = excluded.first_lesson,
                last_lesson = excluded.last_lesson, reason = excluded.reason, words = excluded.words, written_by = excluded.written_by,
                written_at = excluded.written_at, confirmed_by = excluded.confirmed_by, confirmed_at = excluded.confirmed_at,
                ended = excluded.ended, version = excluded.version, lapses_after = excluded.lapses_after,
                recorded_until = excluded.recorded_until, class_id = excluded.class_id, school_id = excluded.school_id,
                meals_until = excluded.meals_until, leaves_at = excluded.leaves_at
            """)
        var bells: SchoolTimetable = timetable
        if timetable.school != schoolID, !term.isWholeDays { bells = try SchoolTimetable.of(school: schoolID, in: transaction) }
        try outbox.publish(saved.told(bells), in: transaction)
    }

    /// Returns the class of the note's school in which the pupil began its first day, if an order moved him on that day.
    func begunClass(in transaction: borrowing Transaction) throws -> UUID? {
        try Directory.move(of: personID, on: term.from, in: transaction)?.finishing(at: schoolID)?.place.classID
    }

    /// Gives a note for a part of a day the school and the class that the pupil has then.
    /// A note for whole days changes only when he has already come to the other school at which they begin.
    ///
    /// - Parameters:
    ///   - keepsSchool: whether a note of the school in which he began the day of a transfer stays that school's.
    ///   - keepsFormer: whether a note of the class in which he began the day of a move stays that class's.
    mutating func place(keepsSchool: Bool, keepsFormer: Bool, in transaction: borrowing Transaction) throws {
        let day: Day = term.from
        let stays: [ClassStay] = try Directory.stays(ofPupils: [personID], includingComing: true, in: transaction)
        guard let stay = stays.first(where: { $0.includes(day) }) else { return }
        if term.isWholeDays, stay.schoolID == schoolID || stay.isComing { return }
        if stay.schoolID != schoolID, keepsSchool, let begun = try begunClass(in: transaction) {
            classID = begun
            return
        }
        schoolID = stay.schoolID
        if stay.classID != classID, keepsFormer {
            if try Directory.move(of: personID, on: day, in: transaction)?.classChange?.former.classID == classID { return }
        }
        classID = stay.classID
    }
}

/// What a parent, or for him the class teacher, writes into a note.
package struct AbsenceText: Sendable, Equatable {
    let term: AbsenceTerm
    let reason: AbsenceNoteReason
    let words: String?

    package init(term: AbsenceTerm, reason: AbsenceNoteReason, words: String?) {
        self.term = term
        self.reason = reason
        self.words = words
    }
}

/// A parent tells the school of an absence.
package struct SendAbsenceNote {
    let id: UUID
    let child: UUID
    let schoolClass: UUID
    let text: AbsenceText
    let by: UUID
    /// Whether the note is confirmed at once, because the class teacher writes it himself.
    var isConfirmed = false

    package init(id: UUID, child: UUID, schoolClass: UUID, text: AbsenceText, by: UUID, isConfirmed: Bool = false) {
        self.id = id
        self.child = child
        self.schoolClass = schoolClass
        self.text = text
        self.by = by
        self.isConfirmed = isConfirmed
    }

    /// - Returns: whether a note was created; false if one already covers the absence, even the other parent's.
    package func run(_ timetable: SchoolTimetable, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Bool {
        try AbsenceNote.lock(child, in: transaction)
        if let same = try AbsenceNote.saying(text.term, of: child, numberedIn: schoolClass, in: transaction),
            try !AbsenceNote.known([same], to: by, today: same.term.from, in: transaction).isEmpty
        {
            if isConfirmed, let held = try AbsenceNote.locked(same.id, of: child, in: transaction) {
                try held.confirm(by: by, timetable, at: now, in: transaction, outbox: outbox)
                try transaction.execute(
                    "update absence_note set recorded_until = greatest(recorded_until, \(text.term.until)) where id = \(held.id)")
            }
            return false
        }
        var note: AbsenceNote = AbsenceNote(
            id: id, schoolID: timetable.school, classID: schoolClass, personID: child, term: text.term, reason: text.reason,
            words: text.words,
            writtenBy: by, writtenAt: now, confirmedBy: isConfirmed ? by : nil, confirmedAt: isConfirmed ? now : nil, sentAt: now,
            recordedUntil: isConfirmed ? text.term.until : nil)
        if !text.term.isWholeDays { try note.place(keepsSchool: true, keepsFormer: true, in: transaction) }
        try note.save(timetable, in: transaction, outbox: outbox)
        return true
    }
}

extension AbsenceNote {
    /// Corrects the note.
    /// A shorter absence stays confirmed; another reason or further lessons wait for the class teacher again.
    ///
    /// - Parameters:
    ///   - named: on the day of a move, the class whose lessons `text` names.
    ///   - fixed: the note's school and class, whatever the orders give the pupil on its day.
    func change(
        to text: AbsenceText, numberedIn named: UUID? = nil, placedIn fixed: PupilPlaces.Place? = nil, by: UUID,
        _ timetable: SchoolTimetable, at now: Date, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        var changed: AbsenceNote = self
        (changed.term, changed.reason, changed.words) = (text.term, text.reason, text.words)
        if let named { changed.classID = named }
        let isSameDay: Bool = text.term.from == term.from
        // A note that comes from another day names the new class's lessons once the order is entered.
        let keepsFormer: Bool = named != nil || numberedIn != nil && isSameDay
        if let fixed {
            changed.schoolID = fixed.schoolID
            changed.classID = fixed.classID
        } else {
            // The days after that of a transfer concern the new school.
            let outgrowsDay: Bool = term.until == term.from && text.term.until > text.term.from
            try changed.place(keepsSchool: isSameDay && !outgrowsDay, keepsFormer: keepsFormer, in: transaction)
        }
        // Unless the note keeps its hours, it names the lessons that the pupil has on the day.
        let keepsHours: Bool = fixed?.classID == classID
        let isRenumbered: Bool = changed.schoolID != schoolID || named != nil && named != numberedIn
        let isOtherClass: Bool = namesOtherClass && !keepsHours || isRenumbered && !term.isWholeDays
        let isSame: Bool = text == AbsenceText(term: term, reason: reason, words: words) && !isOtherClass
        // Another parent who saves a lapsed note makes it his own.
        guard !isSame || lapsesAfter != nil && by != writtenBy else { return }
        (changed.writtenBy, changed.writtenAt) = (by, now)
        if text.reason != reason || !term.takesIn(text.term) || isOtherClass { (changed.confirmedBy, changed.confirmedAt) = (nil, nil) }
        changed.version += 1
        try changed.save(timetable, in: transaction, outbox: outbox)
        try GiveReason.takeBack(of: self, in: transaction, outbox: outbox)
    }

    package func withdraw(
        by: UUID, _ timetable: SchoolTimetable, at now: Date, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        guard !isWithdrawn else { return }
        var changed = self
        (changed.writtenBy, changed.writtenAt, changed.isWithdrawn) = (by, now, true)
        changed.version += 1
        try changed.save(timetable, in: transaction, outbox: outbox)
        try GiveReason.takeBack(of: self, in: transaction, outbox: outbox)
    }

    /// Confirms the note as the class teacher (JR-18), and gives its reason to the absences already recorded.
    package func confirm(by: UUID, _ timetable: SchoolTimetable, at now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws
    {
        guard !isWithdrawn, confirmedBy == nil, let held else { return }
        var changed = self
        (changed.confirmedBy, changed.confirmedAt) = (by, now)
        changed.version += 1
        try changed.save(timetable, in: transaction, outbox: outbox)
        try GiveReason(of: held).run(in: transaction, outbox: outbox)
    }
}
