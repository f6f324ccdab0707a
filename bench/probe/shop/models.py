from django.db import models


def belongs_to(model):
    return models.ForeignKey(model, on_delete=models.CASCADE)


class Store(models.Model):
    currency = models.TextField(default="USD")


class Feature(models.Model):
    store = belongs_to(Store)
    name = models.TextField()


class Customer(models.Model):
    store = belongs_to(Store)
    token = models.TextField(unique=True)


class Suspension(models.Model):
    customer = belongs_to(Customer)


class Address(models.Model):
    customer = belongs_to(Customer)
    city = models.TextField()


class Category(models.Model):
    name = models.TextField()


class Product(models.Model):
    category = belongs_to(Category)
    sku = models.TextField(unique=True)
    stock = models.IntegerField()


class Price(models.Model):
    product = belongs_to(Product)
    currency = models.TextField(default="USD")
    cents = models.IntegerField()


class Order(models.Model):
    address = belongs_to(Address)
    cents = models.IntegerField()
    created = models.DateTimeField(auto_now_add=True)


class Line(models.Model):
    order = belongs_to(Order)
    product = belongs_to(Product)


class Wishlist(models.Model):
    name = models.TextField(unique=True)
    products = models.ManyToManyField(Product)


class Membership(models.Model):
    wishlist = belongs_to(Wishlist)
    customer = belongs_to(Customer)


class Quote(models.Model):
    customer = belongs_to(Customer)
    cents = models.IntegerField()
    created = models.DateTimeField(auto_now_add=True)


class Email(models.Model):
    quote = belongs_to(Quote)


class Event(models.Model):
    customer = belongs_to(Customer)
    action = models.TextField()
    created = models.DateTimeField(auto_now_add=True)
