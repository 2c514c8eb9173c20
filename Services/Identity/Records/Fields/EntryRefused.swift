/// A validation error in a form about a person or a class, with the field beside which it is shown.
enum EntryRefused: Error, Equatable, Sendable, CaseIterable {
    case noSuchClass
    case numberTaken
    case schoolClosed
    /// People with this name exist, and the user must say whether the new person is one of them.
    case namesakes
    case notOfThisSchool
    case keptElsewhere
    case classNotEmpty
    case gradeUnknown
    case classKnown
    /// The first day is required, because the pupil was in another class before.
    case firstDayNeeded
    case beforeEarlierClass
    case atFormerSchool
    case leavesBeforeComing
    case returnsBeforeLeaving
    /// A newcomer who waits for his first day cannot leave.
    case hasNotCome
    /// The office has ended this parent's rights to the child.
    case rightsEnded

    var field: String {
        switch self {
        case .noSuchClass, .schoolClosed, .gradeUnknown, .classNotEmpty, .classKnown: "class"
        case .numberTaken: "number"
        case .firstDayNeeded, .beforeEarlierClass, .atFormerSchool, .returnsBeforeLeaving: "since"
        case .keptElsewhere, .rightsEnded: "surname"
        case .leavesBeforeComing, .hasNotCome: "left"
        case .namesakes, .notOfThisSchool: "namesake"
        }
    }

    /// English; the catalogue has the Russian.
    var text: String {
        switch self {
        case .noSuchClass: "The school has no such class."
        case .schoolClosed: "The school is closed, and admits no pupils."
        case .numberTaken: "Somebody else has this number."
        case .namesakes: "There is somebody of this name at the school. Is it the same person?"
        case .notOfThisSchool: "This person is not of this school."
        case .keptElsewhere:
            "Another school knows this person too. Staff are corrected by the school that took them first; parents do it in their profile."
        case .classNotEmpty: "Somebody still learns or works in this class."
        case .gradeUnknown: "A class has a grade from 1 to 12 and a letter, like 7Б."
        case .classKnown: "The school has this class already."
        case .firstDayNeeded: "The pupil was in a class before: write the first day in this one."
        case .beforeEarlierClass: "The pupil came to the previous class on this day or later. Write a later day."
        case .atFormerSchool:
            "On this day the pupil was still at the former school. Write a later day, or ask that school to correct the day of withdrawal in its order."
        case .leavesBeforeComing: "The pupil came to the class on this day or later. Write a later day."
        case .returnsBeforeLeaving: "The pupil had not left yet on this day. Write the first day away or a later one."
        case .hasNotCome: "This child has not come yet. Strike him out of the newcomers, or cancel his admission."
        case .rightsEnded: "The school has ended this person's rights to the child. If that was wrong, cancel the entry."
        }
    }
}
