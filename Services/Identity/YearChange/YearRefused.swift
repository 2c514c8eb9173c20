/// Why an action on a change of year was refused.
enum YearRefused: Error, Equatable, Sendable, CaseIterable {
    case isApplied
    case resultsUnknown
    case outOfSeason
    case hasNewMarks
    case notNextGrade
    case notSameGrade
    case cannotFinish
    case needsClass
    case hasDebts
    case levelUnfinished
    case classGoesOn
    case needsReason
    case tooYoungToExpel
    case notInClass
    case hasOwnOrder
    case notATeacher

    /// English; the catalogue has the Russian.
    var text: String {
        switch self {
        case .isApplied: "The change of year is applied. To alter it, undo it first."
        case .resultsUnknown: "The journal has not yet said who has debts. Try again in a minute."
        case .outOfSeason: "The new year begins on a day from 1 July to 31 October, and not in the past."
        case .hasNewMarks: "The new year has marks already, so the change cannot be undone. Single pupils are moved by orders."
        case .notNextGrade: "One goes on into the next grade only, and not beyond the twelfth."
        case .notSameGrade: "A year is repeated in a class of the same grade."
        case .cannotFinish: "Only grades 4, 9, 11 and 12 finish a level of school."
        case .needsClass: "This class finishes school: write the class in which the pupil goes on."
        case .hasDebts: "The journal names a debt: the promotion can only be conditional."
        case .levelUnfinished:
            "Nobody finishes a level or enters grade 5 or 10 with a debt. The pupil awaits an examination or repeats the year."
        case .classGoesOn: "This class does not finish school. Whoever does not go on with it leaves, with a reason."
        case .needsReason: "Choose why the pupil leaves."
        case .tooYoungToExpel: "Nobody is expelled before the age of fifteen."
        case .notInClass: "One of these pupils is not in this class any more. Tick them again."
        case .hasOwnOrder: "A separate order decides about this pupil. Cancel that order first."
        case .notATeacher: "This person does not teach at the school."
        }
    }
}
