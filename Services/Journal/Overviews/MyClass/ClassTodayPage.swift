import Directory
import Events
import Files
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// A class's page: who is here, who is missing and why, what parents wait to have confirmed, and today's lessons and meals.
struct ClassTodayPage: Page {
    struct Note: Encodable, Sendable, Equatable {
        let name: String
        /// The address of the pupil's page; nil for a user who may not open it.
        let profile: String?
        let when: String
        let why: String
        let words: String?
        let sent: String
        /// Says that the note was sent to another school; nil for a note of this one.
        let origin: String?
        let files: [AttachedLink]
        let confirmation: String
    }

    struct Pupil: Encodable, Sendable, Equatable {
        let name: String
        /// The address of the pupil's page; nil for a user who may not open it.
        let profile: String?
        let detail: String
        /// The address of the pupil's absence notes, or of his results in the list of pupils at risk.
        /// Empty for a user who may open neither.
        let address: String
        /// The address that records him as at school without a card; only while his entry is awaited.
        var sighting: String?
    }

    /// A discrepancy between gate, register and notes in a pupil's day, with the button that resolves it (BY-08).
    struct Trouble: Encodable, Sendable, Equatable {
        let name: String
        /// The address of the pupil's page; nil for a user who may not open it.
        let profile: String?
        let words: String
        let address: String
        let button: String
        /// The address of the form for giving another reason; only for an unexplained absence.
        let other: String?
        /// The address that records him as at school without a card; only if he has not come in.
        var sighting: String?
        /// What the button sends.
        var fields: [Hidden] = []
    }

    struct Hidden: Encodable, Sendable, Equatable {
        let field: String
        let value: String
    }

    struct Part: Encodable, Sendable, Equatable {
        let id: String
        let title: String
        let count: Int
        let pupils: [Pupil]
        /// Whether the list needs attention.
        let isOpen: Bool
    }

    static let template = "class/today"
    let title: String
    let section = "class"
    let day: String
    let classTeachers: [LinkedName]
    let done: String?
    /// The number of pupils present; nil while nothing is known about that.
    let here: String?
    let all: String
    /// A sentence with the number of absent pupils, the same as in the list of classes; nil for none.
    let absent: String?
    /// The numbers of pupils who are neither ``here`` nor ``absent``, so that the figures add up to ``all``.
    let elsewhere: [String]
    /// Why and until when the class is at home; nil on an ordinary day.
    let atHome: String?
    /// Since when the turnstiles' data are missing; nil if they are not.
    let gateGap: String?
    /// Whether they have been missing for so long that the class teacher should check who is at school.
    let needsCheck: Bool
    let notes: [Note]
    /// A warning for each note of a parent who may not take the child from school.
    let restrictedNotes: [String]
    /// The address that confirms all pending notes at once; nil unless there are several and the user may confirm.
    let confirmation: String?
    let troubles: [Trouble]
    let maySettle: Bool
    /// The pupils who are at school by the class teacher's word, each with the button that takes it back.
    let sightings: [Trouble]
    /// All pupils by where they are; one part on a day without lessons.
    let table: [Part]
    /// Whether the table leads to each pupil's absence notes.
    let showsNotes: Bool
    let lessons: [LessonOfToday]
    let actions: [LinkRow.Link]
    let isFree: Bool
    /// The address of Canteen's fragment with the class's meals today; nil for a user who may not see them.
    let meals: String?
    /// The pupils who are at risk of failing the period.
    let risks: Part?
    /// Nil for a user who may not record absences.
    let absences: AbsenceBoard?
    let links: LinkRow
    /// How many achievements wait for the class teacher; nil for none.
    let achievements: String?
}

extension ClassTodayPage {
    init(for visit: Visit, _ database: Database) async throws {
        let schoolClass = try visit.uuid("class")
        let (read, board) = try await database.read { tx -> (ClassReading, AbsenceBoard.Reading?) in
            let read: ClassReading = try ClassReading(visit, in: tx)
            return (read, read.mayReason ? try AbsenceBoard.Reading(read.today, in: tx) : nil)
        }
        let today: ClassToday = read.today
        let sight: ClassSight = read.sight
        let time = visit.zone.timeOfDay(of: visit.now)
        title = read.record.name.description
        day = "\(visit.format.longDate(visit.today)), \(time.text)"
        classTeachers = LinkedName.list(
            read.classTeachers.map { LinkedName($0.name.initials, profile: read.links.teacher($0.id, at: read.record.schoolID)) })
        done = read.mayReason ? ClassForms.Done.answer(today, visit) : visit.query(ClassForms.Done.input).map { visit.tr($0.words) }
        let names = Dictionary(today.members.map { ($0.id, $0.listedName) }, uniquingKeysWith: { first, _ in first })
        notes = read.notes.map { Self.note($0, of: names[$0.personID] ?? "", read, visit) }
        restrictedNotes = sight < .absences ? [] : today.restricted.map { Self.warning(about: $0, of: names[$0.personID] ?? "", visit) }
        confirmation =
            read.mayReason && notes.count > 1 ? Routes.address("/journal/classes/{class}/absence-notes/confirmation", schoolClass) : nil
        let unclear: [(child: ChildRecord, day: PupilDay)] = today.pupils.filter {
            sight >= .presence && $0.day.discrepancy(at: time) != nil
        }
        troubles = unclear.compactMap { Self.trouble($0.child, $0.day, at: time, read, visit) }
        sightings = sight >= .presence ? Self.sightings(read, visit) : []
        maySettle = read.mayReason
        isFree = today.isFree(on: visit.today)
        gateGap = AbsenceWords.gateGap(today, visit)
        needsCheck = sight >= .presence && AttendanceChecks.dueSince(in: today, at: visit.now, visit.zone) != nil
        let above: Set<UUID> = Set(unclear.map(\.child.id))
        let listed: Set<UUID> = isFree ? [] : Set(today.pupils.map(\.child.id))
        let others: [Pupil] = today.members.filter { !listed.contains($0.id) }.map { Self.pupil($0, detail: "", read) }
        let rest: Part = Part(
            id: "others", title: isFree ? visit.tr("Pupils") : visit.tr("Began the day at another school"), count: others.count,
            pupils: others, isOpen: true)
        table = (isFree ? [] : Self.parts(of: today.pupils, unclear: above, read, visit)) + (others.isEmpty ? [] : [rest])
        showsNotes = sight >= .absences
        lessons = read.lessons
        actions = ClassActions.all(for: read.record, read.links.powers, visit)
        meals = read.meals
        risks = read.risks.flatMap { Self.part($0, read, visit) }
        let places: [PupilDay.Place] = today.pupils.map { $0.day.place(at: time) }
        let present = places.count { if case .here = $0 { true } else { false } }
        here = places.allSatisfy { [.unknown, .excused, .atHome].contains($0) } ? nil : "\(present)"
        all = visit.trn(places.count, "of %d pupil", "of %d pupils")
        absent = AbsenceWords.count(today, visit)
        elsewhere = here == nil ? [] : isFree ? [] : Self.elsewhere(places, visit)
        atHome = today.period(on: visit.today).map { AtHomeWords.sentence($0, visit) }
        absences = board.map { AbsenceBoard($0, of: schoolClass, shownOn: .classPage, FormRenderer(for: visit, typed: nil)) }
        links = .ofClass(schoolClass, current: "today", sight: sight, keepsMarks: visit.keepsMarks(at: read.record.schoolID), visit)
        achievements = Self.waitingAchievements(read.achievements, visit)
    }

    private static func elsewhere(_ places: [PupilDay.Place], _ visit: Visit) -> [String] {
        let left: Int = places.count { if case .left = $0 { true } else { false } }
        let finished: Int = places.count { $0 == .finished }
        let home: Int = places.count { $0 == .atHome }
        let unknown: Int = places.count { $0 == .unknown }
        let counts: [String?] = [
            left == 0 ? nil : visit.trn(left, "%d has gone out", "%d have gone out"),
            finished == 0 ? nil : visit.trn(finished, "%d has finished lessons", "%d have finished lessons"),
            home == 0 ? nil : visit.trn(home, "%d is at home", "%d are at home"),
            unknown == 0 ? nil : visit.trn(unknown, "%d is not noted yet", "%d are not noted yet"),
        ]
        return counts.compactMap(\.self)
    }

    /// Groups pupils by where they are, the absent first.
    ///
    /// - Parameter unclear: the pupils whose day has a discrepancy, and whose buttons therefore stand beside it.
    private static func parts(
        of pupils: [(child: ChildRecord, day: PupilDay)], unclear: Set<UUID>, _ read: ClassReading, _ visit: Visit
    ) -> [Part] {
        let time: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        let placed = pupils.map { (child: $0.child, day: $0.day, place: $0.day.place(at: time)) }
        func part(_ id: String, _ title: String, isOpen: Bool, _ fits: (PupilDay.Place) -> Bool) -> Part? {
            let rows: [Pupil] = placed.filter { fits($0.place) }.map { one in
                let needed: ClassSight = one.place == .excused || one.place == .atHome ? .absences : .presence
                var row: Pupil = pupil(one.child, detail: read.sight < needed ? "" : detail(one.day, one.place, at: time, visit), read)
                if read.mayReason, one.day.awaitsEntry(at: time), !unclear.contains(one.child.id) {
                    row.sighting = Routes.address("/journal/classes/{class}/pupils/{pupil}/sighting", read.record.id, one.child.id)
                }
                return row
            }
            return rows.isEmpty ? nil : Part(id: id, title: title, count: rows.count, pupils: rows, isOpen: isOpen)
        }
        return [
            part("missing", visit.tr("Missing, nobody knows why"), isOpen: true) { $0 == .missing },
            part("excused", visit.tr("Away with a reason"), isOpen: true) { $0 == .excused },
            part("left", visit.tr("Went out"), isOpen: true) { if case .left = $0 { true } else { false } },
            part("here", visit.tr("Here"), isOpen: false) { if case .here = $0 { true } else { false } },
            part("finished", visit.tr("Came, their lessons are over"), isOpen: false) { $0 == .finished },
            part("home", visit.tr("At home"), isOpen: false) { $0 == .atHome },
            part("unknown", visit.tr("Not noted yet"), isOpen: read.today.gateDataMissingSince(at: time) != nil) { $0 == .unknown },
        ].compactMap(\.self)
    }

    private static func pupil(_ child: ChildRecord, detail: String, _ read: ClassReading) -> Pupil {
        let hasNotes: Bool = read.sight >= .absences && read.today.members.contains { $0.id == child.id }
        return Pupil(
            name: child.listedName, profile: read.links.pupil(child.id), detail: detail,
            address: hasNotes ? Routes.address("/journal/children/{child}/absence", child.id) : "")
    }

    private static func waitingAchievements(_ count: Int, _ visit: Visit) -> String? {
        count == 0 ? nil : visit.trn(count, "%d achievement to confirm", "%d achievements to confirm")
    }

    private static func warning(about note: AbsenceNote, of name: String, _ visit: Visit) -> String {
        visit.tr(
            "%@: a note (%@, %@) has come from a parent who may not take the child. It excuses nothing. Check with the other parent.", name,
            AbsenceWords.term(of: note, visit), AbsenceWords.reason(note.reason, visit))
    }

    private static func note(_ note: AbsenceNote, of name: String, _ read: ClassReading, _ visit: Visit) -> Note {
        let files: [AttachedFile]? = read.files[note.id]
        let origin: String? =
            note.schoolID == read.record.schoolID
            ? nil : visit.tr("The note was sent to another school. The present class teacher confirms it, for the days there too.")
        return Note(
            name: name, profile: read.links.pupil(note.personID), when: AbsenceWords.term(of: note, visit),
            why: AbsenceWords.reason(note.reason, visit),
            words: note.words, sent: visit.format.moment(note.writtenAt, now: visit.now), origin: origin,
            files: (files ?? []).map {
                $0.link(below: Routes.address("/journal/children/{child}/absence/{note}", note.personID, note.id), for: visit)
            },
            confirmation: Routes.address("/journal/classes/{class}/absence-notes/{note}/confirmation", read.record.id, note.id))
    }

    private static func part(_ risks: TermRisks, _ read: ClassReading, _ visit: Visit) -> Part? {
        let pupils = read.today.members.compactMap { child -> Pupil? in
            guard let own = risks.byPupil[child.id] else { return nil }
            let words = own.map { risk in
                let missed: String? = risk.missed.map { visit.trn($0, "%d lesson missed", "%d lessons missed") }
                let cause: String = missed ?? visit.trn(risk.count, "%d mark", "%d marks")
                return "\(risk.subject) \(risk.average?.text(visit.language) ?? "(\(cause))")"
            }
            return Pupil(
                name: child.listedName, profile: read.links.pupil(child.id), detail: words.joined(separator: "; "),
                address: Routes.address("/journal/children/{child}/results", child.id))
        }
        guard !pupils.isEmpty else { return nil }
        let title = visit.tr("At risk of failing %@", StudyPeriods.accusative(risks.period.title(visit)))
        return Part(id: "marks", title: title, count: pupils.count, pupils: pupils, isOpen: false)
    }

    private static func trouble(_ child: ChildRecord, _ day: PupilDay, at now: TimeOfDay, _ read: ClassReading, _ visit: Visit) -> Trouble?
    {
        let schoolClass: UUID = read.record.id
        guard let found = day.discrepancy(at: now) else { return nil }
        let labels: [String] = day.labels(of: day.lessonsConcerned(at: now))
        let numbers: String = labels.joined(separator: ", ")
        let lessons = labels.count == 1 ? visit.tr("lesson %@", numbers) : visit.tr("lessons %@", numbers)
        let time = found.passedAt?.text ?? visit.tr("an unknown time")
        let (words, button) =
            switch found.kind {
            case .markedAbsent where found.passedAt == nil: (visit.tr("here, but marked absent: %@", lessons), visit.tr("Mark as present"))
            case .markedAbsent: (visit.tr("here since %@, but marked absent: %@", time, lessons), visit.tr("Mark as present"))
            case .leftEarly: (visit.tr("went out at %@, with %@ on the timetable after that", time, lessons), visit.tr("Released"))
            case .absentWithoutReason where found.lessons.isEmpty && !day.notes.isEmpty:
                (visit.tr("has not come in, and the note covers only a part of the day"), visit.tr("Is ill"))
            case .absentWithoutReason where found.lessons.isEmpty: (visit.tr("has not come in, no note"), visit.tr("Is ill"))
            case .absentWithoutReason: (visit.tr("absent without a note: %@", lessons), visit.tr("Is ill"))
            }
        let (address, fields) = form(settling: found, of: child.id, in: schoolClass, visit)
        return Trouble(
            name: child.listedName, profile: read.links.pupil(child.id), words: words, address: address, button: button,
            other: found.kind == .absentWithoutReason
                ? Routes.address("/journal/classes/{class}/today", schoolClass, query: ["pupil": child.id], fragment: "reason") : nil,
            sighting: found.lessons.isEmpty
                ? Routes.address("/journal/classes/{class}/pupils/{pupil}/sighting", schoolClass, child.id) : nil, fields: fields)
    }

    /// Returns the form that one press sends about a discrepancy, filled in.
    private static func form(settling found: Discrepancy, of pupil: UUID, in schoolClass: UUID, _ visit: Visit) -> (String, [Hidden]) {
        func filled(_ values: KeyValuePairs<String, String>) -> [Hidden] { values.map { Hidden(field: $0.key, value: $0.value) } }
        switch found.kind {
        case .markedAbsent:
            return (Routes.address("/journal/classes/{class}/pupils/{pupil}/settlement", schoolClass, pupil), [])
        case .absentWithoutReason:
            let address: String = Routes.address("/journal/classes/{class}/reasons", schoolClass)
            return (address, filled(["pupil": pupil.text, "reason": AbsenceNoteReason.illness.rawValue, "from": visit.today.iso]))
        case .leftEarly:
            let address: String = Routes.address("/journal/classes/{class}/release", schoolClass, query: ["class-page": 1])
            let left: String = LetGoForms.inputs.from.text(of: found.passedAt ?? visit.zone.timeOfDay(of: visit.now), for: visit)
            return (address, filled(["pupil": pupil.text, "day": visit.today.iso, "from": left]))
        }
    }

    private static func sightings(_ read: ClassReading, _ visit: Visit) -> [Trouble] {
        read.today.pupils.compactMap { child, day in
            day.seenAt.map { time in
                Trouble(
                    name: child.listedName, profile: read.links.pupil(child.id), words: visit.tr("noted at %@", time.text),
                    address: Routes.address("/journal/classes/{class}/pupils/{pupil}/sighting/removal", read.record.id, child.id),
                    button: visit.tr("Undo the record"), other: nil)
            }
        }
    }

    /// Names a sighting that the class's own register does not show.
    private static func evidence(_ record: PresenceRecord?, _ visit: Visit) -> String {
        guard let record else { return "" }
        if record.kind == .entry { return visit.tr("time unknown") }
        if record.kind == .purchase { return visit.tr("a purchase at %@", record.time.text) }
        return record.kind == .doorList ? visit.tr("in the extended-day group") : ""
    }

    private static func missedLessons(of day: PupilDay, _ visit: Visit) -> String? {
        let missed: [String] = day.labels(of: day.lessons.filter { $0.isMissed == true })
        return missed.count > 1
            ? visit.tr("missed lessons: %@", missed.joined(separator: ", ")) : missed.first.map { visit.tr("missed lesson %@", $0) }
    }

    /// Returns the detail beside a pupil's name: the time of entry or exit, the missed lessons, or the reason.
    private static func detail(_ day: PupilDay, _ place: PupilDay.Place, at time: TimeOfDay, _ visit: Visit) -> String {
        switch place {
        case .here(let since):
            return since.map { visit.tr("since %@", $0.text) } ?? evidence(day.sighting(at: time), visit)
        case .left(let at): return visit.tr("at %@", day.words(forExitAt: at, visit))
        case .finished:
            let exit: String? = day.lastExit(by: time).map { day.words(forExitAt: $0, visit) }
            return exit.map { visit.tr("went out at %@, but is recorded as present later", $0) } ?? ""
        case .unknown: return ""
        case .atHome:
            if let own = day.learning?.homePeriod, own.pupilID != nil { return AtHomeWords.sentence(own, visit) }
            if let note = day.notes.first { return AbsenceWords.reason(note.reason, visit) }
            return missedLessons(of: day, visit) ?? ""
        case .missing:
            let missed: String? = missedLessons(of: day, visit)
            let hasNoEntry: Bool = missed == nil || day.discrepancy(at: time)?.lessons.isEmpty == true
            let words: String = [hasNoEntry ? visit.tr("has not come in") : nil, missed].compactMap(\.self).joined(separator: ", ")
            guard let exit = day.standingExit(at: time) else { return words }
            return "\(visit.tr("passed the gate at %@", day.words(forExitAt: exit, visit))), \(words)"
        case .excused:
            if let trip = day.trip(at: time) ?? day.notes.first?.trip { return trip }
            guard let note = day.notes.first else {
                return day.lessons.contains { $0.reason == .illness } ? visit.tr("ill") : visit.tr("a valid reason")
            }
            let words = "\(AbsenceWords.reason(of: note, visit)), \(AbsenceWords.term(of: note, visit))"
            return note.state == .sent ? "\(words) (\(visit.tr("not confirmed yet")))" : words
        }
    }
}
