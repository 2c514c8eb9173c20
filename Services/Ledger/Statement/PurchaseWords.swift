import Web

extension Visit {
    /// What a charge was for. What the canteen sold belongs to the meals: whoever sees the money alone reads only what kind it was.
    func words(_ what: String, of purchase: Purchase?, seesPurchases: Bool) -> String {
        switch seesPurchases ? nil : purchase {
        case .personal?: tr("Purchase in the canteen")
        case .collective?: tr("Meals by the class's request")
        case .service?, nil: what
        }
    }
}
