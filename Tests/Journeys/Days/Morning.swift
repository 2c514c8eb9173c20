import Support

/// One morning of two lessons: what each pupil and teacher really does, and what the pages must then say. It knows nothing of the services.
struct Morning: Sendable {
    enum Pupil: CaseIterable {
        case onTime
        /// He goes out through the gate in the break.
        case runaway
        /// He comes in the middle of the first lesson.
        case latecomer
        /// He is in both lessons, and no gate has seen him.
        case withoutEntry
        case truant
        /// He stays at home with his mother's note.
        case ill
    }

    /// What a teacher does five minutes after the bell.
    enum Teacher: CaseIterable {
        case nothing
        /// She saves a topic, and with it the «б» that the page offers.
        case topicOnly
        /// She presses «Все были» without looking, on a page that names nobody.
        case allPresent
        /// She gives «н» to whoever is not there, and answers «Они здесь» or «Все были» for the others.
        case callsRegister
        /// She gives a mark to each pupil who is there.
        case marks
    }

    /// What becomes of a latecomer's «н» when he has come.
    enum Correction: CaseIterable {
        case kept, erased, madeLateness
    }

    /// What a page says of a pupil.
    enum Claim: Hashable {
        case isHere(on: Page)
        case isOnRoll
        /// The second lesson opens with a hint that he is away.
        case isHinted
        case hasAlert
        /// The page says «вход в школу не отмечен».
        case missesEntry(on: Page)
    }

    enum Page: Hashable {
        case schoolClass, pupil, guardsDesk, home, letter
    }

    /// The minutes of the morning at which things happen.
    enum Minute {
        static let entry: Int = 8 * 60 + 10
        static let lateEntry: Int = 8 * 60 + 45
        static let correction: Int = 8 * 60 + 50
        static let exit: Int = 9 * 60 + 20
        static let hints: Int = 9 * 60 + 27
        static let alerts: Int = 11 * 60
        /// When each lesson's teacher acts.
        static let acts: [Int] = [8 * 60 + 35, 9 * 60 + 30]
        static let looks: [Int] = [9 * 60, 9 * 60 + 50]
    }

    let pupils: [Pupil]
    /// By class and lesson.
    let teachers: [[Teacher]]
    let corrections: [Correction]
    /// Whether each pupil has a card and learns behind a gate.
    let isWatched: [Bool]

    init(in plan: DayPlan, using dice: inout SeededGenerator) {
        let isWatched: [Bool] = DayPlan.pupils.map(DayModel(plan: plan).isWatched)
        var pupils: [Pupil] = (Pupil.allCases + Pupil.allCases).shuffled(using: &dice)
        for pupil in DayPlan.pupils where !isWatched[pupil] && [.onTime, .runaway].contains(pupils[pupil]) { pupils[pupil] = .withoutEntry }
        // Gates that have seen nobody say nothing of anybody.
        if !pupils.contains(.onTime), let first = isWatched.firstIndex(of: true) { pupils[first] = .onTime }
        self.pupils = pupils
        self.isWatched = isWatched
        teachers = DayPlan.classes.map { schoolClass in
            // The first grade gets no marks.
            let acts: [Teacher] = Teacher.allCases.filter { $0 != .marks || DayPlan.grades[schoolClass] > 1 } + [.callsRegister]
            return DayPlan.lessons.map { _ in acts[dice.below(acts.count)] }
        }
        corrections = DayPlan.pupils.map { _ in Correction.allCases[dice.below(Correction.allCases.count)] }
    }

    // MARK: - What really happens

    func isInClass(_ pupil: Int, at minute: Int) -> Bool {
        switch pupils[pupil] {
        case .onTime, .withoutEntry: true
        case .runaway: minute < Minute.exit
        case .latecomer: minute >= Minute.lateEntry
        case .truant, .ill: false
        }
    }

    /// Returns the watched pupils of a kind, who alone pass a gate.
    func watched(_ kinds: Pupil...) -> [Int] { DayPlan.pupils.filter { isWatched[$0] && kinds.contains(pupils[$0]) } }

    /// Whether the first lesson's teacher has given a latecomer an «н».
    func isLateWithAbsence(_ pupil: Int) -> Bool { pupils[pupil] == .latecomer && acts(of: pupil, by: Minute.acts[0]) == [.callsRegister] }

    private func acts(of pupil: Int, by minute: Int) -> [Teacher] {
        zip(teachers[DayPlan.schoolClass(of: pupil)], Minute.acts).filter { $1 <= minute }.map(\.0)
    }

    // MARK: - What is recorded

    private func hasGoneOut(_ pupil: Int, by minute: Int) -> Bool { pupils[pupil] == .runaway && minute >= Minute.exit }

    /// Whether a gate, a mark or a press that names him has seen the pupil.
    private func isSeen(_ pupil: Int, by minute: Int) -> Bool {
        if watched(.onTime, .runaway, .latecomer).contains(pupil) { return true }
        if isLateWithAbsence(pupil), corrections[pupil] == .madeLateness { return true }
        return zip(acts(of: pupil, by: minute), Minute.acts).contains { act, time in
            isInClass(pupil, at: time) && (act == .marks || act == .callsRegister && isWatched[pupil])
        }
    }

    /// Whether the pupil has an absence in each lesson so far; nil for a lesson in which nothing is written.
    private func absences(of pupil: Int, by minute: Int) -> [Bool?] {
        zip(acts(of: pupil, by: minute), Minute.acts).map { act, time in
            let isCorrected: Bool = pupils[pupil] == .latecomer && corrections[pupil] != .kept
            let hasMarks: Bool = [pupil, pupil ^ 1].contains { isInClass($0, at: time) }
            if act == .nothing || act == .marks && !hasMarks { return nil }
            return act == .callsRegister && !isInClass(pupil, at: time) && !isCorrected
        }
    }

    // MARK: - What the pages say

    /// Returns whether a claim must be made of a pupil at a minute; nil where the rules allow both.
    func verdict(_ claim: Claim, of pupil: Int, at minute: Int) -> Bool? {
        let acts: [Teacher] = acts(of: pupil, by: minute)
        let absences: [Bool?] = absences(of: pupil, by: minute)
        let (isSeen, hasGoneOut) = (isSeen(pupil, by: minute), hasGoneOut(pupil, by: minute))
        let isIll: Bool = pupils[pupil] == .ill
        let isCalled: Bool = acts.contains(.allPresent) || acts.contains(.callsRegister)
        let hasAbsence: Bool = absences.contains(true)
        let isLastAbsent: Bool = absences.compactMap(\.self).last == true
        switch claim {
        case .isHere:
            if hasGoneOut || isSeen { return !hasGoneOut }
            if isWatched[pupil] || isLastAbsent || absences.allSatisfy({ $0 == nil }) { return false }
            // Without a gate, the register is all there is. A class that is called counts whoever has no absence.
            return acts.last == .allPresent || acts.last == .callsRegister ? (isIll ? nil : true) : nil
        case .isOnRoll:
            if hasGoneOut || isSeen { return !hasGoneOut }
            // An empty cell has put him on the roll, and one who then misses a lesson may still be in the building.
            if acts.first == .allPresent, !isIll, isWatched[pupil] { return true }
            if isIll || hasAbsence { return isLastAbsent && isWatched[pupil] && !absences.contains(false) ? false : nil }
            return isCalled || !isWatched[pupil] ? true : nil
        case .isHinted:
            if hasGoneOut || isSeen { return hasGoneOut }
            return isIll && isCalled ? nil : isWatched[pupil] || isIll || hasAbsence
        case .hasAlert:
            return !isIll && (hasGoneOut || hasAbsence || isWatched[pupil] && !isSeen)
        case .missesEntry:
            return isSeen || isIll ? false : isWatched[pupil] ? true : nil
        }
    }
}
