import Web

/// Why an order, or a change to one, was refused.
enum OrderRefused: Error, Equatable, Sendable, CaseIterable {
    case numberTaken
    case numberOfAnother
    case numberOfOtherKind
    case nobodyChosen
    case notAtSchool
    case atSchoolAlready
    case inClassAlready
    case anotherAhead
    case noSuchClass
    case notNextGrade
    case notSameGrade
    case beforeLastMovement
    case atNextSchool
    case tooYoung
    case reasonNeeded
    case dayIsFixed
    case ofYearChange
    case fileNumberTaken
    case schoolClosed

    /// The name of the form field beside which the error is shown.
    var field: String {
        switch self {
        case .numberTaken, .numberOfAnother, .numberOfOtherKind: "order"
        case .nobodyChosen, .notAtSchool, .atSchoolAlready, .anotherAhead, .ofYearChange: "pupil"
        case .inClassAlready, .noSuchClass, .notNextGrade, .notSameGrade: "class"
        case .beforeLastMovement, .atNextSchool, .dayIsFixed, .schoolClosed: "effective"
        case .tooYoung, .reasonNeeded: "reason"
        case .fileNumberTaken: "file"
        }
    }

    /// English; the catalogue has the Russian.
    var text: String {
        switch self {
        case .numberTaken: "An order of another date has this number. Write its date to add to it, or take another number."
        case .numberOfAnother: "Another order has this number and date."
        case .numberOfOtherKind:
            "An order of another kind has this number and date. Take another number, or send the form again to add to that order."
        case .schoolClosed: "The school is closed, and admits no pupils."
        case .nobodyChosen: "Tick at least one pupil."
        case .notAtSchool: "This pupil does not learn at the school."
        case .atSchoolAlready: "This pupil learns at the school already."
        case .inClassAlready: "The pupil is in this class already."
        case .anotherAhead: "Another order about this pupil waits for its day. Cancel it first."
        case .noSuchClass: "The school has no such class."
        case .notNextGrade: "A promotion leads to a higher grade."
        case .notSameGrade: "The year is repeated in a class of the same grade."
        case .beforeLastMovement: "The pupil's last movement took effect later. Write a later day."
        case .atNextSchool:
            "The pupil came to the next school earlier. Write an earlier day, or ask that school to correct the first day there."
        case .tooYoung: "Nobody is expelled before the age of 15."
        case .reasonNeeded: "Choose the reason."
        case .dayIsFixed: "The day of this line cannot be changed here any more."
        case .ofYearChange: "This line belongs to the change of year, and is cancelled there."
        case .fileNumberTaken: "Another pupil has this number."
        }
    }
}

extension FieldErrors {
    /// Creates the error that shows an order's refusal beside its form field.
    init(_ refused: OrderRefused, _ visit: Visit) { self.init([refused.field: visit.tr(refused.text)]) }
}
