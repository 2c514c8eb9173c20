import Directory

extension IdentityService {
    /// What becomes of the rows of Identity's tables when the rights of the person who asked, gave or ordered end.
    static let givers: GiverBook = GiverBook([
        "guardianship": .lapses("EndParentRights ends his own row, and those of the adults whom he has invited."),
        "invitation": .lapses("Invitation refuses his own code, and the codes that he has given to other adults."),
        "consent": .lapses("LapsedConsents leaves out his consents. A refusal stands, because it protects the child."),
        "deletion_request": .lapses("LapsedDeletions closes it for good."),
        "transfer": .lapses("EndParentRights withdraws a request that is not carried out."),
        "study_certificate_request": .lapses("CertificateRequests leaves it out."),
        "api_key_scope": .lapses("APIKeyFacts ends a scope with the role of its grantor."),
        "contract": .stands("The child's account and PIN rest on it until the office records another contract."),
        "pin": .stands("The child uses it. The page that ends the rights advises a new one."),
        "pickup_restriction rights_ending": .protectsChild,
        "particulars snils": .stands("It is a fact about a person, and orders nothing."),
        "audit": .isDone,
        """
        merging consent_text terminal list_upload pupil_order year_change role_offer study_certificate data_policy
        """: .isSchools,
    ])
}
