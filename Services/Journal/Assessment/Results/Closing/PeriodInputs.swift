import Foundation
import Kernel
import Web

/// The query parameters of the page of periods, and of the forms that close and open one.
struct PeriodQuery: Inputs {
    let school = Input.identifier("school")
    let chosen = ResultPartInputs()
    let grade = Input.whole("grade", in: 0...13)
    /// The part that the page showed. It differs from `part` for grades that have half-years.
    let shown = ResultPartInputs.key("shown")

    var ofPage: any Inputs { school.and(chosen, shown, Input.saved) }
    /// The parameters by which a form names the period that it closes or opens.
    var ofForm: any Inputs { chosen.and(grade, shown).inQuery }
}

/// The form fields that say for which class, until when and why a closed period is reopened.
struct OpeningInputs: Inputs {
    /// Empty for all classes of the grade.
    let schoolClass = Input.identifier("class", .tr("For whom")).optional
    let until = Input.day("until", .tr("Until which day")).within(days: 0...60).explained(.tr("A day within the next two months."))
    let reason = Input.line("reason", .tr("Why it is opened"), maximumLength: 300)
}

/// The form field for the reason why a period's closing is withdrawn.
struct TakingBackInputs: Inputs {
    let reason = Input.line("reason", .tr("Why the closing is taken back"), maximumLength: 300)
}

/// The fields of a school's rules of assessment.
struct AssessmentRuleInputs: Inputs {
    /// The averages, in hundredths, from which a 5, a 4 and a 3 are proposed.
    let five: Input<Int>
    let four: Input<Int>
    let three: Input<Int>
    let fewestMarks = Input.whole("fewestMarks", .tr("Not assessed with fewer marks than"), in: 0...20)
    let mostMissed = Input.whole("mostMissed", .tr("Not assessed with more missed lessons than, %"), in: 1...100)
    let retakes = Input.choice("retakes", .tr("After another attempt"), of: AssessmentRules.Retakes.allCases, title: { $0.title }).optional
    let behaviour = Input.choice(
        "behaviour", .tr("Behaviour"), of: Behaviour.allCases, title: { .verbatim($0.values.joined(separator: ", ")) }
    ).optional
    let countsOwed = Input<Bool>.choice(
        "countsOwed", .tr("A mark that has not come by its day"),
        among: [("no", false, .tr("does not count")), ("yes", true, .tr("counts as the lowest mark"))]
    ).or(false)
    let givesOnes = Input<Bool>.choice(
        "givesOnes", .tr("The lowest mark"), among: [("no", false, .verbatim("2")), ("yes", true, .verbatim("1"))]
    ).or(false)
    let lessonDays = Input.whole(
        "lessonDays", .tr("Lessons close after so many days"), in: 1...365, hint: .tr("Empty: with their period.")
    ).optional
    let resultsBefore = Input.whole(
        "resultsBefore", .tr("Marks of a period are set from so many days before its end"), in: 0...90, hint: .tr("Empty: at any time.")
    ).optional
    let resultsAfter = Input.whole(
        "resultsAfter", .tr("and until so many days after it"), in: 0...90, hint: .tr("Empty: until it is closed.")
    ).optional
    let extracurricularHours: Input<Int> = Input.whole(
        "extracurricularHours", .tr("Most extracurricular hours a week"), in: 1...40,
        hint: .tr("The report «Extracurricular load» names the pupils who have more.")
    ).or(AssessmentRules().extracurricularHours)

    /// - Parameter language: in which averages are shown; both a comma and a point are read.
    init(_ language: Language = .russian) {
        func average(_ name: String, _ label: Phrase) -> Input<Int> {
            let error = Phrase.tr("An average from 2 to 5.")
            return Input.line(name, label, maximumLength: 10).assisted(inputMode: "decimal").explained(error).converted(
                error,
                read: { text -> Int? in
                    guard let number = Double(text.replacing(",", with: ".")), (2...5).contains(number) else { return nil }
                    return Int((number * 100).rounded())
                },
                written: { Average.text(hundredths: $0, language) })
        }
        five = average("five", .tr("A 5 is proposed from"))
        four = average("four", .tr("A 4 is proposed from"))
        three = average("three", .tr("A 3 is proposed from"))
    }
}

extension AssessmentRules.Retakes {
    fileprivate var title: Phrase {
        switch self {
        case .newer: .tr("the newer mark counts")
        case .better: .tr("the better mark counts")
        case .both: .tr("both marks count")
        case .mean: .tr("the mean of both counts")
        }
    }
}
