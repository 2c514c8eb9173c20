import Kernel
import Web

/// The fields in which a subsidy is granted.
struct SubsidyInputs: Inputs {
    let account = Input.accountCode("account")
    let title = Input.recorded(
        "title", .tr("What it is for"), maximumLength: GrantSubsidy.longestText,
        hint: .tr("As the family is to read it: free meals of large families."))
    let certificate = Input.recorded(
        "certificate", .tr("Number of the certificate"), maximumLength: GrantSubsidy.longestText)
    let issuer = Input.recorded("issuer", .tr("Issued by"), maximumLength: GrantSubsidy.longestText)
    let from = Input.day("from", .tr("Valid from")).explained(.tr("Enter a date."))
    let until = Input.day("until", .tr("Valid to, this day included")).explained(.tr("Enter a date."))
    let purpose = Input.choice("pays_for", .tr("May pay for"), of: SubsidyPurpose.allCases) { purpose in
        Phrase { $0.words(purpose) }
    }
    let amount = Input.sum("amount", .tr("Sum of one accrual"), upTo: GrantSubsidy.most)
    let rhythm = Input.choice("every", .tr("How often"), of: SubsidyRhythm.allCases) { rhythm in
        switch rhythm {
        case .schoolDay: Phrase.tr("every school day")
        case .month: Phrase.tr("every month")
        case .once: Phrase.tr("once")
        }
    }

    var ofGrant: any Inputs { and(purpose.conditional, rhythm.conditional, FormKey.token) }
}
